package io.leme.gateway.controller;

import io.leme.machinery.meta.GroupVersion;
import java.util.Map;

/// The priorities that kube-apiserver gives its groups and versions. They order discovery, and so
/// decide how `kubectl` resolves an ambiguous resource name.
public final class ApiPriorities {
    private static final int CUSTOM_GROUP = 1000;
    private static final int CUSTOM_VERSION = 100;
    private static final int USUAL_VERSION = 15;
    private static final Map<String, Integer> GROUPS =
            Map.ofEntries(
                    Map.entry("", 18_000),
                    Map.entry("apiregistration.k8s.io", 18_000),
                    Map.entry("apps", 17_800),
                    Map.entry("events.k8s.io", 17_750),
                    Map.entry("authentication.k8s.io", 17_700),
                    Map.entry("authorization.k8s.io", 17_600),
                    Map.entry("autoscaling", 17_500),
                    Map.entry("batch", 17_400),
                    Map.entry("certificates.k8s.io", 17_300),
                    Map.entry("networking.k8s.io", 17_200),
                    Map.entry("policy", 17_100),
                    Map.entry("rbac.authorization.k8s.io", 17_000),
                    Map.entry("storage.k8s.io", 16_800),
                    Map.entry("admissionregistration.k8s.io", 16_700),
                    Map.entry("apiextensions.k8s.io", 16_700),
                    Map.entry("scheduling.k8s.io", 16_600),
                    Map.entry("coordination.k8s.io", 16_500),
                    Map.entry("node.k8s.io", 16_300),
                    Map.entry("discovery.k8s.io", 16_200),
                    Map.entry("resource.k8s.io", 16_200),
                    Map.entry("flowcontrol.apiserver.k8s.io", 16_100),
                    Map.entry("storagemigration.k8s.io", 15_800));
    private static final Map<String, Integer> VERSIONS =
            Map.of(
                    "v1",
                    1,
                    "autoscaling/v2",
                    30,
                    "resource.k8s.io/v1",
                    21,
                    "flowcontrol.apiserver.k8s.io/v1",
                    21);

    private ApiPriorities() {}

    /// Orders groups by falling priority, then by name.
    public static int compareGroups(String first, String second) {
        int byPriority = Integer.compare(ofGroup(second), ofGroup(first));
        return byPriority == 0 ? first.compareTo(second) : byPriority;
    }

    static int ofGroup(String group) {
        return GROUPS.getOrDefault(group, CUSTOM_GROUP);
    }

    static int ofVersion(GroupVersion served) {
        return VERSIONS.getOrDefault(
                served.toString(),
                GROUPS.containsKey(served.group()) ? USUAL_VERSION : CUSTOM_VERSION);
    }
}
