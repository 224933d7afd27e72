package io.leme.gateway.config;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// The controllers of kube-controller-manager that the gateway runs itself unless `--controllers`
/// excludes them, with their current names and their aliases there.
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
    POLICY_STATUS(
            "validatingadmissionpolicy-status-controller",
            "validatingadmissionpolicy-status-controller"),
    /// Deletes objects whose owners are gone.
    GARBAGE("garbage-collector-controller", "garbagecollector");

    private final String longName;
    private final String alias;

    BuiltInController(String longName, String alias) {
        this.longName = longName;
        this.alias = alias;
    }

    /// Parses a list by the rules of kube-controller-manager's `--controllers`: `*` for all, `NAME`
    /// for one, `-NAME` to leave one out. A name wins over its exclusion.
    ///
    /// @param problems receives an entry for each unknown name
    public static Set<BuiltInController> parse(List<String> words, List<String> problems) {
        Set<BuiltInController> chosen = EnumSet.noneOf(BuiltInController.class);
        boolean all = words.contains("*");
        for (BuiltInController each : values()) {
            boolean named = words.contains(each.longName) || words.contains(each.alias);
            boolean excluded =
                    words.contains("-" + each.longName) || words.contains("-" + each.alias);
            if (named || (all && !excluded)) {
                chosen.add(each);
            }
        }
        words.stream()
                .filter(word -> !word.equals("*") && !isKnown(word))
                .forEach(word -> problems.add("--controllers: there is no controller " + word));
        return chosen;
    }

    private static boolean isKnown(String word) {
        String name = word.startsWith("-") ? word.substring(1) : word;
        return Stream.of(values())
                .anyMatch(each -> name.equals(each.longName) || name.equals(each.alias));
    }
}
