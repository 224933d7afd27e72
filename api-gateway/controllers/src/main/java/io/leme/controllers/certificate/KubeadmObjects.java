package io.leme.controllers.certificate;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.format.IpNetwork;
import java.util.Optional;

/// Creates the configuration and the rights that `kubeadm init` leaves for joining nodes.
///
/// It does so only while `kube-system/kubeadm-config` is absent, and creates that last. So an
/// interrupted run is repeated, and a right that an administrator has withdrawn does not come back.
public record KubeadmObjects(Informer configMaps, ApiClient client, Optional<IpNetwork> podSubnet) {
    /// An administrator, because Kubernetes has no role for what kubeadm does.
    static final String INSTALLER = "system:leme:kubeadm-init";

    private static final NamespacedName CONFIG =
            new NamespacedName("kube-system", "kubeadm-config");
    static final String CONFIG_KEY = "ClusterConfiguration";

    private static final Subject ANONYMOUS = new Subject("User", "system:anonymous");
    private static final Subject NODES = new Subject("Group", "system:nodes");
    private static final Subject TOKENS = new Subject("Group", BootstrapToken.GROUP);
    private static final String APPROVAL = "system:certificates.k8s.io:certificatesigningrequests:";

    /// kubeadm fills in its defaults for all that is not set here.
    private static final String CLUSTER_CONFIGURATION =
            """
            apiVersion: kubeadm.k8s.io/v1beta4
            kind: ClusterConfiguration
            kubernetesVersion: v1.37.0
            """;

    private static final String KUBELET_CONFIGURATION =
            """
            apiVersion: kubelet.config.k8s.io/v1beta1
            kind: KubeletConfiguration
            authentication:
              anonymous: {enabled: false}
              webhook: {enabled: true}
              x509: {clientCAFile: /etc/kubernetes/pki/ca.crt}
            authorization: {mode: Webhook}
            cgroupDriver: systemd
            clusterDomain: cluster.local
            healthzBindAddress: 127.0.0.1
            healthzPort: 10248
            rotateCertificates: true
            staticPodPath: /etc/kubernetes/manifests
            """;

    private record Subject(String kind, String name) {}

    public static void register(ControllerContext context, Optional<IpNetwork> podSubnet) {
        var self =
                new KubeadmObjects(
                        context.informer(ApiKind.CONFIG_MAP),
                        context.administrator(INSTALLER),
                        podSubnet);
        context.controller("kubeadm-init", 1, _ -> self.sync()).enqueue(CONFIG);
    }

    void sync() {
        Optional<KubeObject> present = configMaps.get(CONFIG);
        if (present.isPresent()) {
            addPodSubnet(present.get());
            return;
        }
        var kubeletConfig = new NamespacedName(CONFIG.namespace(), "kubelet-config");
        allowReading("kubeadm:bootstrap-signer-clusterinfo", ClusterInfoPublisher.KEY, ANONYMOUS);
        allowReading("kubeadm:nodes-kubeadm-config", CONFIG, TOKENS, NODES);
        allowReading("kubeadm:kubelet-config", kubeletConfig, NODES, TOKENS);

        ObjectNode getNodes = ApiKind.CLUSTER_ROLE.newObject("", "kubeadm:get-nodes");
        addRuleToGet(getNodes, "nodes");
        client.createIfAbsent(ApiKind.CLUSTER_ROLE, getNodes);
        bindClusterRole("kubeadm:get-nodes", "kubeadm:get-nodes", TOKENS);
        bindClusterRole("kubeadm:kubelet-bootstrap", "system:node-bootstrapper", TOKENS);
        bindClusterRole("kubeadm:node-autoapprove-bootstrap", APPROVAL + "nodeclient", TOKENS);
        bindClusterRole(
                "kubeadm:node-autoapprove-certificate-rotation",
                APPROVAL + "selfnodeclient",
                NODES);

        createConfigMap(kubeletConfig, "kubelet", KUBELET_CONFIGURATION);
        createConfigMap(CONFIG, CONFIG_KEY, clusterConfiguration());
    }

    private String clusterConfiguration() {
        return CLUSTER_CONFIGURATION
                + podSubnet.map(subnet -> "networking:\n  podSubnet: " + subnet + "\n").orElse("");
    }

    /// For a cluster that was created without pod ranges, unless someone has edited its
    /// configuration.
    private void addPodSubnet(KubeObject config) {
        if (config.tree().path("data").path(CONFIG_KEY).asText("").equals(CLUSTER_CONFIGURATION)) {
            client.update(
                    config,
                    changed ->
                            changed.withObjectProperty("data")
                                    .put(CONFIG_KEY, clusterConfiguration()));
        }
    }

    private void allowReading(String name, NamespacedName configMap, Subject... subjects) {
        ObjectNode role = ApiKind.ROLE.newObject(configMap.namespace(), name);
        addRuleToGet(role, "configmaps").putArray("resourceNames").add(configMap.name());
        client.createIfAbsent(ApiKind.ROLE, role);
        ObjectNode binding = ApiKind.ROLE_BINDING.newObject(configMap.namespace(), name);
        client.createIfAbsent(ApiKind.ROLE_BINDING, bound(binding, ApiKind.ROLE, name, subjects));
    }

    private void bindClusterRole(String name, String role, Subject subject) {
        ObjectNode binding = ApiKind.CLUSTER_ROLE_BINDING.newObject("", name);
        client.createIfAbsent(
                ApiKind.CLUSTER_ROLE_BINDING, bound(binding, ApiKind.CLUSTER_ROLE, role, subject));
    }

    private void createConfigMap(NamespacedName name, String key, String value) {
        ObjectNode map = ApiKind.CONFIG_MAP.newObject(name.namespace(), name.name());
        map.putObject("data").put(key, value);
        client.createIfAbsent(ApiKind.CONFIG_MAP, map);
    }

    /// @return the rule
    private static ObjectNode addRuleToGet(ObjectNode role, String resource) {
        ObjectNode rule = role.putArray("rules").addObject();
        rule.putArray("apiGroups").add("");
        rule.putArray("resources").add(resource);
        rule.putArray("verbs").add("get");
        return rule;
    }

    private static ObjectNode bound(
            ObjectNode binding, ApiKind roleKind, String role, Subject... subjects) {
        binding.putObject("roleRef")
                .put("apiGroup", ApiKind.RBAC)
                .put("kind", roleKind.kind())
                .put("name", role);
        for (Subject subject : subjects) {
            binding.withArrayProperty("subjects")
                    .addObject()
                    .put("apiGroup", ApiKind.RBAC)
                    .put("kind", subject.kind())
                    .put("name", subject.name());
        }
        return binding;
    }
}
