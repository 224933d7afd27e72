package io.leme.machinery.meta;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// What `--controllers` selects, with the names and aliases of kube-controller-manager. The gateway
/// runs those before [#DEPLOYMENT]; the others run only with real or simulated nodes.
public enum BuiltInController {
    /// Deletes the content of terminating namespaces, then finalizes them.
    NAMESPACE("namespace-controller", "namespace"),
    /// Creates the service account `default` in each namespace.
    SERVICE_ACCOUNT("serviceaccount-controller", "serviceaccount"),
    /// Publishes the CA certificate in each namespace, as config map `kube-root-ca.crt`.
    ROOT_AUTHORITY("root-ca-certificate-publisher-controller", "root-ca-cert-publisher"),
    /// Recalculates the usage of resource quotas.
    QUOTAS("resourcequota-controller", "resourcequota"),
    /// Fills the rules of aggregated cluster roles.
    GATHERED_ROLES("clusterrole-aggregation-controller", "clusterrole-aggregation"),
    /// Writes type errors into the status of admission policies.
    POLICY_STATUS("validatingadmissionpolicy-status-controller"),
    /// Deletes objects whose owners are gone.
    GARBAGE("garbage-collector-controller", "garbagecollector"),
    CLAIM_PROTECTION("persistentvolumeclaim-protection-controller", "pvc-protection"),
    VOLUME_PROTECTION("persistentvolume-protection-controller", "pv-protection"),
    ATTRIBUTES_CLASS_PROTECTION("volumeattributesclass-protection-controller"),
    DEPLOYMENT("deployment-controller", "deployment"),
    REPLICA_SET("replicaset-controller", "replicaset"),
    REPLICATION_CONTROLLER("replicationcontroller-controller", "replicationcontroller"),
    STATEFUL_SET("statefulset-controller", "statefulset"),
    DAEMON_SET("daemonset-controller", "daemonset"),
    JOB("job-controller", "job"),
    CRON_JOB("cronjob-controller", "cronjob"),
    FINISHED_JOBS("ttl-after-finished-controller", "ttl-after-finished"),
    ENDPOINT_SLICES("endpointslice-controller", "endpointslice"),
    ENDPOINTS("endpoints-controller", "endpoint"),
    ENDPOINT_MIRRORING("endpointslice-mirroring-controller", "endpointslicemirroring"),
    DISRUPTION("disruption-controller", "disruption"),
    AUTOSCALER("horizontal-pod-autoscaler-controller", "horizontalpodautoscaling"),
    NODE_LIFECYCLE("node-lifecycle-controller", "nodelifecycle"),
    TAINT_EVICTION("taint-eviction-controller"),
    POD_GARBAGE("pod-garbage-collector-controller", "podgc"),
    VOLUME_BINDER("persistentvolume-binder-controller", "persistentvolume-binder"),
    VOLUME_EXPANDER("persistentvolume-expander-controller", "persistentvolume-expander"),
    EPHEMERAL_VOLUMES("ephemeral-volume-controller", "ephemeral-volume"),
    ATTACH_DETACH("persistentvolume-attach-detach-controller", "attachdetach"),
    RESOURCE_CLAIMS("resourceclaim-controller", "resource-claim-controller"),
    DEVICE_TAINT_EVICTION("device-taint-eviction-controller"),
    NODE_IPAM("node-ipam-controller", "nodeipam"),
    CSR_APPROVER("certificatesigningrequest-approving-controller", "csrapproving"),
    CSR_SIGNER("certificatesigningrequest-signing-controller", "csrsigning"),
    CSR_CLEANER("certificatesigningrequest-cleaner-controller", "csrcleaner"),
    BOOTSTRAP_SIGNER("bootstrap-signer-controller", "bootstrapsigner"),
    TOKEN_CLEANER("token-cleaner-controller", "tokencleaner"),
    ACCOUNT_TOKENS("serviceaccount-token-controller", "serviceaccount-token"),
    SCHEDULER("kube-scheduler", "scheduler");

    private final String longName;
    private final String alias;

    BuiltInController(String name) {
        this(name, name);
    }

    BuiltInController(String longName, String alias) {
        this.longName = longName;
        this.alias = alias;
    }

    /// Parses a list by the rules of kube-controller-manager's `--controllers`: `*` for all, `NAME`
    /// for one, `-NAME` to leave one out. A name wins over its exclusion.
    ///
    /// Release 0.4 had no names after [#GARBAGE]. So that its lists keep their meaning, one that
    /// asks for none of those controllers runs all of them that it does not exclude.
    ///
    /// @param problems receives an entry for each unknown name
    public static Set<BuiltInController> parse(List<String> words, List<String> problems) {
        Set<BuiltInController> implied = EnumSet.complementOf(EnumSet.range(NAMESPACE, GARBAGE));
        if (implied.stream().anyMatch(each -> each.isIn(words, ""))) {
            implied.clear();
        }
        Set<BuiltInController> chosen = EnumSet.noneOf(BuiltInController.class);
        for (BuiltInController each : values()) {
            boolean byDefault = words.contains("*") || implied.contains(each);
            if (each.isIn(words, "") || (byDefault && !each.isIn(words, "-"))) {
                chosen.add(each);
            }
        }
        words.stream()
                .filter(word -> !word.equals("*") && !isKnown(word))
                .forEach(word -> problems.add("--controllers: there is no controller " + word));
        return chosen;
    }

    /// Whether a list asks by name for a controller that the gateway does not run.
    public static boolean needsNodes(List<String> words) {
        return EnumSet.range(DEPLOYMENT, SCHEDULER).stream().anyMatch(each -> each.isIn(words, ""));
    }

    private boolean isIn(List<String> words, String sign) {
        return words.contains(sign + longName) || words.contains(sign + alias);
    }

    private static boolean isKnown(String word) {
        String sign = word.startsWith("-") ? "-" : "";
        return Stream.of(values()).anyMatch(each -> each.isIn(List.of(word), sign));
    }
}
