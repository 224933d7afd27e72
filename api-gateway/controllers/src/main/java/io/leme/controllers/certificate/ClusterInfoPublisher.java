package io.leme.controllers.certificate;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.Controller;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Keeps the address and the CA of the gateway in `kube-public/cluster-info`, where `kubeadm join`
/// looks for them. A `cluster-info` without the annotation of this controller is left as it is.
public record ClusterInfoPublisher(
        Informer configMaps, Informer services, Informer endpoints, ApiClient client) {
    static final NamespacedName KEY = new NamespacedName("kube-public", "cluster-info");
    static final String ROOT_CA = "kube-root-ca.crt";
    static final String KUBECONFIG = "kubeconfig";

    static final String MAINTAINED = "simulation.leme.io/follows-gateway";
    private static final NamespacedName GATEWAY = new NamespacedName("default", "kubernetes");
    private static final Set<NamespacedName> INPUTS =
            Set.of(KEY, GATEWAY, new NamespacedName(KEY.namespace(), ROOT_CA));
    private static final String TEMPLATE =
            """
            apiVersion: v1
            kind: Config
            clusters:
            - name: ""
              cluster:
                server: SERVER
                certificate-authority-data: AUTHORITY
            """;

    public static void register(ControllerContext context) {
        var self =
                new ClusterInfoPublisher(
                        context.informer(ApiKind.CONFIG_MAP),
                        context.informer(ApiKind.SERVICE),
                        context.informer(ApiKind.ENDPOINTS),
                        context.administrator(KubeadmObjects.INSTALLER));
        Controller controller = context.controller("cluster-info", 1, _ -> self.sync());
        for (Informer informer : List.of(self.configMaps, self.services, self.endpoints)) {
            context.listen(
                    informer,
                    change -> {
                        if (INPUTS.contains(change.object().key())) {
                            controller.enqueue(KEY);
                        }
                    });
        }
    }

    private void sync() {
        server().ifPresent(server ->
                rootCa(configMaps, KEY.namespace())
                        .ifPresent(ca -> publish(kubeconfig(server, ca))));
    }

    /// @param authority in PEM
    static String kubeconfig(String server, String authority) {
        return TEMPLATE.replace("SERVER", server)
                .replace("AUTHORITY", Base64Text.encode(authority));
    }

    /// A gateway that listens on loopback is no endpoint. One that has moved is the last.
    private Optional<String> server() {
        String host =
                endpoints.get(GATEWAY).stream()
                        .flatMap(known -> known.tree().at("/subsets/0/addresses").valueStream())
                        .map(address -> address.path("ip").asText())
                        .reduce((_, later) -> later)
                        .map(ip -> ip.contains(":") ? "[" + ip + "]" : ip)
                        .orElse("127.0.0.1");
        return services.get(GATEWAY)
                .map(service ->
                        "https://" + host + ":" + service.spec().at("/ports/0/targetPort").asInt());
    }

    private void publish(String kubeconfig) {
        Optional<KubeObject> stored = configMaps.get(KEY);
        if (stored.isEmpty()) {
            ObjectNode info = ApiKind.CONFIG_MAP.newObject(KEY.namespace(), KEY.name());
            info.withObject("/metadata/annotations").put(MAINTAINED, "true");
            info.putObject("data").put(KUBECONFIG, kubeconfig);
            client.createIfAbsent(ApiKind.CONFIG_MAP, info);
        } else if (stored.get().annotation(MAINTAINED).equals(Optional.of("true"))) {
            client.update(
                    stored.get(),
                    info -> info.withObjectProperty("data").put(KUBECONFIG, kubeconfig));
        }
    }

    /// The CA that clients of the gateway trust, in PEM; empty until the namespace has its config
    /// map.
    static Optional<String> rootCa(Informer configMaps, String namespace) {
        return configMaps
                .get(namespace, ROOT_CA)
                .map(map -> map.tree().path("data").path("ca.crt").textValue());
    }
}
