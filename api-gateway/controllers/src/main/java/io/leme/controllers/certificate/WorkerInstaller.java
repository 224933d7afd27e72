package io.leme.controllers.certificate;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.config.JoinCredentials;
import io.leme.controllers.config.WorkerSettings;
import io.leme.controllers.informer.Controller;
import io.leme.controllers.informer.ControllerContext;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.codec.Yaml;
import io.leme.machinery.codec.syntax.YamlDocument;
import io.leme.machinery.meta.BundledText;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.SimulationKeys;
import io.leme.machinery.meta.format.IpNetwork;
import io.leme.machinery.meta.release.KubernetesRelease;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.RouteErrors;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.machinery.pki.PemFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Does what `kubeadm init` does for real nodes. Each machine creates a bootstrap token at its
/// start. The one that takes over the controllers publishes its endpoint and the CAs, and installs
/// kube-proxy and CoreDNS.
///
/// The add-ons are created only while the ConfigMap [#MARKER] is absent, which is written last. So
/// an interrupted installation is finished, and what an administrator has deleted stays away.
///
/// The steps are retried in the background, because a webhook that refuses them may need this
/// control plane to recover.
public final class WorkerInstaller {
    private static final Logger LOG = LoggerFactory.getLogger(WorkerInstaller.class);
    private static final String SYSTEM = "kube-system";
    private static final NamespacedName MARKER = system("leme-add-ons");
    private static final String TOKEN_LABEL = "leme.io/printed-token";
    private static final String PRINTED_BY = "leme.io/printed-by";

    /// The annotation with the address, image or version that a start has written into an object.
    /// Later starts replace only that value, so that an administrator's own stays.
    private static final String INSTALLED = "leme.io/installed-value";

    /// Like [#INSTALLED], for `controlPlaneEndpoint` in kubeadm's configuration.
    private static final String INSTALLED_ENDPOINT = "leme.io/installed-endpoint";

    private static final JsonPointer IMAGE =
            JsonPointer.compile("/spec/template/spec/containers/0/image");

    private final ApiClient client;
    private final KubeadmObjects kubeadm;
    private final KubernetesRelease release;
    private final WorkerSettings settings;
    private final JoinCredentials join;

    private WorkerInstaller(
            ControllerContext context, WorkerSettings settings, JoinCredentials join) {
        this.client = context.administrator(KubeadmObjects.INSTALLER);
        this.kubeadm =
                new KubeadmObjects(
                        context.informer(ApiKind.CONFIG_MAP), client, settings.clusterCidr());
        this.release = context.gateway().features().release();
        this.settings = settings;
        this.join = join;
    }

    /// @param authorities the file of the CAs, which `cluster-info` follows
    /// @return completes when all objects are written
    public static CompletableFuture<?> register(
            ControllerContext context,
            WorkerSettings settings,
            Path authorities,
            JoinCredentials join) {
        var self = new WorkerInstaller(context, settings, join);
        var published = new CompletableFuture<Boolean>();
        CertificateFileWatch.register(
                context,
                "cluster-info",
                authorities,
                current -> {
                    self.publishClusterInfo(current);
                    published.complete(true);
                });
        return CompletableFuture.allOf(published, once(context, "add-ons", self::syncAddOns));
    }

    /// Replaces the token that this machine has printed before. If the clock was set back, the new
    /// one is deleted after `ttl`, unless an administrator has edited it.
    ///
    /// @return completes when the token is written
    public static CompletableFuture<?> registerToken(
            ControllerContext context, String machineId, JoinCredentials join, Duration ttl) {
        ApiClient client = context.administrator(KubeadmObjects.INSTALLER);
        var version = new AtomicLong();
        Controller expiry =
                context.controller(
                        "join-token-expiry",
                        1,
                        key ->
                                client.find(ApiKind.SECRET, key)
                                        .filter(token -> token.resourceVersion() == version.get())
                                        .filter(_ -> context.wallTime().isBefore(join.expiry()))
                                        .ifPresent(client::delete));
        return once(
                context,
                "join-token",
                () -> {
                    KubeObject token = replaceToken(client, machineId, join);
                    version.set(token.resourceVersion());
                    expiry.enqueueAfterWallTime(token.key(), ttl);
                });
    }

    private static CompletableFuture<?> once(
            ControllerContext context, String name, Runnable step) {
        var done = new CompletableFuture<Boolean>();
        context.controller(
                        name,
                        1,
                        _ -> {
                            step.run();
                            done.complete(true);
                        })
                .enqueue(system(name));
        return done;
    }

    /// What a simulation has left that real nodes can't live with. Empty once the add-ons are
    /// installed, because a kubelet can give itself the label of a simulated node.
    public static List<String> simulatedState(ControllerContext context) {
        ApiClient client = context.administrator(KubeadmObjects.INSTALLER);
        List<String> found = new ArrayList<>();
        if (client.find(ApiKind.CONFIG_MAP, MARKER).isPresent()) {
            return found;
        }
        if (all(client, ApiKind.NODE).anyMatch(node -> node.asNode().isSimulated())) {
            found.add("simulated nodes");
        }
        if (all(client, ApiKind.VOLUME).anyMatch(each -> isSimulated(each, "/spec/csi/driver"))) {
            found.add("simulated volumes");
        }
        client.find(ApiKind.NAMESPACE, new NamespacedName("", SYSTEM))
                .flatMap(holder -> holder.annotation(SimulationKeys.TIME_OFFSET))
                .filter(seconds -> seconds.matches("0*[1-9][0-9]*"))
                .ifPresent(_ -> found.add("a clock that is ahead"));
        return found;
    }

    /// These settings with the pod network for which the add-ons were installed, if they were.
    public static WorkerSettings withInstalledNetwork(
            ControllerContext context, WorkerSettings settings) {
        ApiClient client = context.administrator(KubeadmObjects.INSTALLER);
        try {
            return client.find(ApiKind.CONFIG_MAP, MARKER)
                    .flatMap(_ -> client.find(ApiKind.CONFIG_MAP, system("kubeadm-config")))
                    .map(config -> settings.withClusterCidr(podSubnet(config)))
                    .orElse(settings);
        } catch (ApiException failure) {
            failure.throwUnless(StatusReason.INTERNAL_ERROR);
            LOG.warn("Nodes get no pod range without --cluster-cidr: {}", failure.getMessage());
            return settings.withClusterCidr(Optional.empty());
        }
    }

    /// The image repository of the last start, if one of the add-ons is left to tell.
    public static Optional<String> installedRepository(ControllerContext context) {
        ApiClient client = context.administrator(KubeadmObjects.INSTALLER);
        return Stream.of(ApiKind.DAEMON_SET, ApiKind.DEPLOYMENT)
                .flatMap(kind ->
                        client.listReadable(kind, SYSTEM, LabelSelector.EVERYTHING).stream())
                .flatMap(addOn -> addOn.annotation(INSTALLED).stream())
                .map(image -> image.replaceFirst("/(coredns/coredns:)?[^/]*$", ""))
                .findFirst();
    }

    /// Empty for a text that can't be used, because a node keeps a wrong range for good.
    private static Optional<IpNetwork> podSubnet(KubeObject config) {
        try {
            String text = config.tree().at(data(KubeadmObjects.CONFIG_KEY)).asText();
            return IpNetwork.parse(
                            parse(config.name(), text)
                                    .path("networking")
                                    .path("podSubnet")
                                    .asText())
                    .filter(network -> network.address().family() == 4);
        } catch (UncheckedIOException invalid) {
            LOG.warn("Nodes get no pod range without --cluster-cidr: {}", invalid.getMessage());
            return Optional.empty();
        }
    }

    private static Stream<KubeObject> all(ApiClient client, ApiKind kind) {
        return client.list(kind, "", LabelSelector.EVERYTHING).stream();
    }

    private static boolean isSimulated(KubeObject object, String driverField) {
        return object.tree().at(driverField).asText().equals(SimulationKeys.VOLUME_DRIVER);
    }

    /// A token that names no machine is from a release whose clusters had only one.
    private static KubeObject replaceToken(
            ApiClient client, String machineId, JoinCredentials join) {
        ObjectNode secret = BootstrapToken.newSecret(join);
        ObjectNode labels = secret.withObject("/metadata/labels").put(TOKEN_LABEL, "true");
        annotations(secret).put(PRINTED_BY, machineId);
        client.listReadable(ApiKind.SECRET, SYSTEM, LabelSelector.ofLabels(labels)).stream()
                .filter(old -> old.annotation(PRINTED_BY).orElse(machineId).equals(machineId))
                .forEach(client::delete);
        return client.create(ApiKind.SECRET, secret);
    }

    private void publishClusterInfo(List<X509Certificate> authorities) {
        NamespacedName key = ClusterInfoPublisher.KEY;
        String kubeconfig =
                ClusterInfoPublisher.kubeconfig(join.server(), PemFiles.bundle(authorities));
        Consumer<ObjectNode> fill =
                info -> {
                    annotations(info)
                            .put(INSTALLED, join.server())
                            .remove(ClusterInfoPublisher.MAINTAINED);
                    info.withObjectProperty("data")
                            .put(ClusterInfoPublisher.KUBECONFIG, kubeconfig);
                };
        KubeObject stored = client.find(ApiKind.CONFIG_MAP, key).orElse(null);
        if (stored == null) {
            ObjectNode info = ApiKind.CONFIG_MAP.newObject(key.namespace(), key.name());
            fill.accept(info);
            client.create(ApiKind.CONFIG_MAP, info);
        } else if (stored.annotation(ClusterInfoPublisher.MAINTAINED).equals(Optional.of("true"))
                || installedValue(stored, data(ClusterInfoPublisher.KUBECONFIG)).isPresent()) {
            client.update(stored, fill);
        }
    }

    private void syncAddOns() {
        if (client.find(ApiKind.CONFIG_MAP, MARKER).isEmpty()) {
            install();
        }
        follow(ApiKind.CONFIG_MAP, "kube-proxy", data("kubeconfig.conf"), join.server());
        follow(ApiKind.CONFIG_MAP, "kubeadm-config", data(KubeadmObjects.CONFIG_KEY), version());
        follow(ApiKind.DAEMON_SET, "kube-proxy", IMAGE, settings.proxyImage(release));
        follow(ApiKind.DEPLOYMENT, "coredns", IMAGE, settings.dnsImage(release));
        followEndpoint();
    }

    /// As with kubeadm, a cluster without a load balancer has no `controlPlaneEndpoint`.
    private void followEndpoint() {
        String field = "controlPlaneEndpoint";
        String wanted = settings.endpoint().isPresent() ? join.endpoint() : "";
        String installed =
                client.find(ApiKind.CONFIG_MAP, system("kubeadm-config"))
                        .flatMap(map -> map.annotation(INSTALLED_ENDPOINT))
                        .orElse("");
        if (wanted.equals(installed)) {
            return;
        }
        editYaml(
                "kubeadm-config",
                KubeadmObjects.CONFIG_KEY,
                (map, config) -> {
                    annotations(map).put(INSTALLED_ENDPOINT, wanted);
                    if (config.path(field).asText("").equals(installed)) {
                        config.put(field, wanted);
                    }
                });
    }

    private void install() {
        all(client, ApiKind.STORAGE_CLASS)
                .filter(each -> isSimulated(each, "/provisioner"))
                .forEach(client::delete);
        client.find(ApiKind.CSI_DRIVER, new NamespacedName("", SimulationKeys.VOLUME_DRIVER))
                .ifPresent(client::delete);
        kubeadm.sync();
        createMissing("kube-proxy.yaml");
        createMissing("coredns.yaml");
        JsonNode dns = client.find(ApiKind.SERVICE, system("kube-dns")).orElseThrow().spec();
        editYaml(
                "kubelet-config",
                "kubelet",
                (_, config) -> {
                    if (config.path("clusterDNS").isEmpty()) {
                        config.putArray("clusterDNS").add(dns.path("clusterIP").asText());
                    }
                });
        editYaml(
                "kubeadm-config",
                KubeadmObjects.CONFIG_KEY,
                (map, config) -> {
                    annotations(map).put(INSTALLED, version());
                    config.put("kubernetesVersion", version())
                            .put("imageRepository", settings.imageRepository());
                    config.withObjectProperty("networking").put("podSubnet", clusterCidr());
                });
        client.create(ApiKind.CONFIG_MAP, ApiKind.CONFIG_MAP.newObject(SYSTEM, MARKER.name()));
    }

    private void createMissing(String resource) {
        String manifest =
                BundledText.read(WorkerInstaller.class, resource)
                        .replace("${SERVER}", join.server())
                        .replace("${CLUSTER_CIDR}", clusterCidr())
                        .replace("${PROXY_IMAGE}", settings.proxyImage(release))
                        .replace("${DNS_ADDRESS}", settings.dnsAddress())
                        .replace("${DNS_IMAGE}", settings.dnsImage(release));
        for (String document : manifest.split("(?m)^---$", -1)) {
            ObjectNode object = parse(resource, document);
            ApiKind kind =
                    client.discover(
                                    object.path("apiVersion").asText(),
                                    object.path("kind").asText())
                            .orElseThrow(RouteErrors::notFound);
            // A second creation of a Service would be refused for its address, not for its name.
            if (client.find(kind, NamespacedName.of(ObjectMeta.of(object))).isEmpty()) {
                client.create(kind, object);
            }
        }
    }

    /// @param edit gets the ConfigMap, and the document under its key
    private void editYaml(String configMap, String key, BiConsumer<ObjectNode, ObjectNode> edit) {
        Consumer<ObjectNode> change =
                map -> {
                    ObjectNode document = parse(configMap, map.at(data(key)).asText());
                    edit.accept(map, document);
                    map.withObjectProperty("data")
                            .put(key, new String(Yaml.text(document), StandardCharsets.UTF_8));
                };
        client.find(ApiKind.CONFIG_MAP, system(configMap))
                .ifPresent(map -> client.update(map, change));
    }

    private void follow(ApiKind kind, String name, JsonPointer field, String value) {
        KubeObject stored = client.find(kind, system(name)).orElse(null);
        if (stored == null) {
            return;
        }
        installedValue(stored, field)
                .map(found -> found.replaceFirst(Matcher.quoteReplacement(value)))
                .ifPresent(text ->
                        client.update(
                                stored,
                                changed -> {
                                    annotations(changed).put(INSTALLED, value);
                                    changed.withObject(field.head())
                                            .put(field.last().getMatchingProperty(), text);
                                }));
    }

    /// Empty unless the field still has the value of [#INSTALLED], as a whole word.
    private static Optional<Matcher> installedValue(KubeObject object, JsonPointer field) {
        return object.annotation(INSTALLED)
                .map(value -> Pattern.compile("(?<!\\S)" + Pattern.quote(value) + "(?!\\S)"))
                .map(word -> word.matcher(object.tree().at(field).asText()))
                .filter(Matcher::find);
    }

    private static ObjectNode parse(String source, String yaml) {
        try {
            if (YamlDocument.strict(yaml) instanceof ObjectNode object) {
                return object;
            }
            throw new IOException("not a mapping");
        } catch (IOException e) {
            throw new UncheckedIOException("invalid YAML in " + source, e);
        }
    }

    private String version() {
        return "v" + release + ".0";
    }

    private String clusterCidr() {
        return settings.clusterCidr().map(IpNetwork::toString).orElse("");
    }

    private static ObjectNode annotations(ObjectNode object) {
        return object.withObject("/metadata/annotations");
    }

    private static JsonPointer data(String key) {
        return JsonPointer.compile("/data/" + key);
    }

    private static NamespacedName system(String name) {
        return new NamespacedName(SYSTEM, name);
    }
}
