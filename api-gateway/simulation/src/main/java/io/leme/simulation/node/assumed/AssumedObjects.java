package io.leme.simulation.node.assumed;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.controllers.informer.Controller;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.simulation.config.SimulationSettings;
import io.leme.simulation.node.assumed.AssumptionStore.Assumption;
import io.leme.simulation.node.pod.PodEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decides which missing Secrets and ConfigMaps pods do not wait for. In a strict simulation there
/// are none.
///
/// Threads: any.
public final class AssumedObjects {
    private static final List<String> HOOKS = List.of("helm.sh/hook", "argocd.argoproj.io/hook");

    /// Every pod mounts it, but only a gateway with a CA publishes it.
    public static final String ROOT_CA = "kube-root-ca.crt";

    private static final Logger LOG = LoggerFactory.getLogger(AssumedObjects.class);

    /// Roles and custom objects have no informers here, so the search is repeated while a pod
    /// waits: first after the shortest pause, and then after ever longer ones.
    private static final Duration SHORTEST_PAUSE = Duration.ofMillis(250);

    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(10);

    private final ControllerContext context;
    private final boolean strict;
    private final ApiClient client;
    private final AssumptionStore store;
    private final Controller searches;

    /// One for each namespace in which a pod waits.
    private final Map<String, Duration> pauses = new ConcurrentHashMap<>();

    public AssumedObjects(ControllerContext context, boolean strict) {
        this.context = context;
        this.strict = strict;

        // It reads roles and objects of any kind.
        this.client = context.administrator("system:simulated-writers");
        this.store = new AssumptionStore(client, context.informer(ApiKind.NAMESPACE));
        this.searches = context.controller("assumed-objects", 1, this::search);
    }

    /// Whether a pod may start without an object or its key. If not, a search for a writer begins;
    /// it changes the namespace when it has found one.
    ///
    /// @param kind Secret or ConfigMap
    public boolean excuses(ApiKind kind, NamespacedName name) {
        if (strict) {
            return false;
        }
        ConfigKind config = kind.equals(ApiKind.SECRET) ? ConfigKind.SECRET : ConfigKind.CONFIG_MAP;
        boolean exists = context.informer(kind).get(name).isPresent();
        if (store.writer(name.namespace(), config, name.name(), exists).isPresent()) {
            return true;
        }
        pauses.remove(name.namespace());
        searches.enqueueAfterWallTime(new NamespacedName("", name.namespace()), SHORTEST_PAUSE);
        return false;
    }

    /// An event for each object that the pod does not wait for.
    public List<PodEvent> notices(KubeObject pod) {
        if (strict || store.isEmpty(pod.namespace())) {
            return List.of();
        }
        return missing(pod)
                .flatMap(each -> writer(each).map(writer -> notice(each, writer)).stream())
                .toList();
    }

    private static PodEvent notice(Missing object, String writer) {
        return new PodEvent(
                "",
                "Warning",
                "SimulatedWriter",
                ("%s \"%s\" %s, and is not waited for: %s would have written it, but no container"
                                + " runs here. To wait for it, start Leme with %s.")
                        .formatted(
                                object.kind().api().kind(),
                                object.name(),
                                object.exists() ? "lacks a key" : "does not exist",
                                writer,
                                SimulationSettings.STRICT_FLAG));
    }

    /// Notes what a pod would have written. To be called before its success is stored.
    ///
    /// @throws ApiException Conflict, after which the call is to be repeated
    public void beforeSuccess(KubeObject pod) {
        if (strict) {
            return;
        }
        try {
            store.add(pod.namespace(), writtenBy(pod));
        } catch (ApiException refused) {
            if (refused.is(StatusReason.CONFLICT)) {
                throw refused;
            }
            // A policy that guards the namespace must not keep the pod from ending.
            LOG.warn(
                    "Can't record the Secrets and ConfigMaps assumed for {}: {}",
                    pod,
                    refused.getMessage());
        }
    }

    /// @param exists whether only a key is missing
    private record Missing(String namespace, ConfigKind kind, String name, boolean exists) {}

    private Stream<Missing> missing(KubeObject pod) {
        return ConfigReference.of(pod).stream()
                .flatMap(each -> missing(pod.namespace(), each).stream())
                .distinct();
    }

    private Optional<Missing> missing(String namespace, ConfigReference reference) {
        Optional<KubeObject> object =
                context.informer(reference.kind().api()).get(namespace, reference.name());
        return reference.name().equals(ROOT_CA)
                        || object.filter(each -> !reference.lacksKeyIn(each)).isPresent()
                ? Optional.empty()
                : Optional.of(
                        new Missing(
                                namespace, reference.kind(), reference.name(), object.isPresent()));
    }

    private Optional<String> writer(Missing object) {
        return store.writer(object.namespace(), object.kind(), object.name(), object.exists());
    }

    private void search(NamespacedName key) {
        String namespace = key.name();
        List<Missing> wanted =
                context.informer(ApiKind.POD).in(namespace).stream()
                        .filter(pod ->
                                pod.asPod().isActive() && pod.status().findValue("waiting") != null)
                        .flatMap(this::missing)
                        .distinct()
                        .filter(each -> writer(each).isEmpty())
                        .toList();
        if (wanted.isEmpty()) {
            pauses.remove(namespace);
            return;
        }
        var search = new WriterSearch(context, client, namespace);
        List<Assumption> found = new ArrayList<>();
        for (Missing each : wanted) {
            search.writer(each.kind(), each.name(), each.exists())
                    .ifPresent(
                            writer -> found.add(new Assumption(each.kind(), each.name(), writer)));
        }
        store.add(namespace, found);
        searches.enqueueAfterWallTime(
                key, pauses.merge(namespace, SHORTEST_PAUSE, (last, _) -> longer(last)));
    }

    private static Duration longer(Duration pause) {
        return Collections.min(List.of(pause.multipliedBy(5).dividedBy(4), LONGEST_PAUSE));
    }

    /// Finds what a pod that succeeds would have written. That has to happen before its success is
    /// stored, because Helm then deletes a hook and its role.
    private List<Assumption> writtenBy(KubeObject pod) {
        PodCommands commands = PodCommands.ofAll(pod);
        AccountRights rights = rights(pod);
        List<Assumption> found = new ArrayList<>();
        for (ConfigKind kind : ConfigKind.values()) {
            for (String name : written(pod.namespace(), kind, commands, rights)) {
                found.add(new Assumption(kind, name, AssumptionStore.writerOf(pod)));
            }
        }
        return found;
    }

    /// If a pod names objects, only those are assumed, so that a misspelt reference still fails.
    private List<String> written(
            String namespace, ConfigKind kind, PodCommands commands, AccountRights rights) {
        List<String> names = new ArrayList<>(commands.names(kind));
        boolean creates = rights.mayCreate(kind);
        rights.names(kind).stream()
                .filter(name -> creates || rights.mayChange(kind, name))
                .forEach(names::add);
        boolean any = creates && (names.isEmpty() || commands.computesName(kind));
        Informer objects = context.informer(kind.api());
        names.removeIf(
                name -> objects.get(namespace, name).isPresent() && !rights.mayChange(kind, name));
        if (any) {
            names.add(AssumptionStore.ANY);
        }
        return names;
    }

    /// Reads no roles for the account `default` unless the pod is a hook, because most Jobs use it.
    private AccountRights rights(KubeObject pod) {
        NamespacedName account = NamespaceRights.accountOf(pod);
        return account.name().equals("default") && !isHook(pod)
                ? AccountRights.NONE
                : new NamespaceRights(client, pod.namespace()).of(account);
    }

    private boolean isHook(KubeObject pod) {
        KubeObject object =
                pod.controller()
                        .filter(owner -> owner.is(ApiKind.JOB))
                        .flatMap(job ->
                                context.informer(ApiKind.JOB).get(pod.namespace(), job.name()))
                        .orElse(pod);
        return HOOKS.stream().anyMatch(each -> object.annotation(each).isPresent());
    }

    /// A Secret or ConfigMap that a pod needs.
    ///
    /// @param keys those that it must have
    record ConfigReference(ConfigKind kind, String name, List<String> keys) {
        private static final Map<String, ConfigKind> FIELDS =
                Map.of(
                        "secret",
                        ConfigKind.SECRET,
                        "secretRef",
                        ConfigKind.SECRET,
                        "secretKeyRef",
                        ConfigKind.SECRET,
                        "configMap",
                        ConfigKind.CONFIG_MAP,
                        "configMapRef",
                        ConfigKind.CONFIG_MAP,
                        "configMapKeyRef",
                        ConfigKind.CONFIG_MAP);

        /// The references of volumes and variables that are not optional.
        static List<ConfigReference> of(KubeObject pod) {
            List<ConfigReference> found = new ArrayList<>();
            collect(pod.spec(), found);
            return found;
        }

        private static void collect(JsonNode node, List<ConfigReference> found) {
            if (node.isArray()) {
                node.forEach(each -> collect(each, found));
            }
            for (Map.Entry<String, JsonNode> field : node.properties()) {
                ConfigKind kind = FIELDS.get(field.getKey());
                JsonNode value = field.getValue();
                String name = value.path("secretName").asText(value.path("name").asText(""));
                if (kind == null) {
                    collect(value, found);
                } else if (!name.isEmpty() && !value.path("optional").asBoolean()) {
                    found.add(new ConfigReference(kind, name, value.findValuesAsText("key")));
                }
            }
        }

        boolean lacksKeyIn(KubeObject object) {
            JsonNode tree = object.tree();
            return keys.stream()
                    .anyMatch(key ->
                            !tree.path("data").has(key) && !tree.path("binaryData").has(key));
        }
    }
}
