package io.leme.gateway.outbound;

import java.util.Map;
import java.util.Optional;

/// Which traffic passes which proxy (`--egress-selector-config-file`).
///
/// @param selections by their names; empty for those that are `Direct`
public record EgressSelector(Map<String, Optional<EgressProxy>> selections) {
    public static final String CLUSTER = "cluster";
    public static final String CONTROL_PLANE = "controlplane";
    public static final EgressSelector NONE = new EgressSelector(Map.of());

    public EgressSelector {
        selections = Map.copyOf(selections);
    }

    /// For kubelets, pods and Services.
    public Optional<EgressProxy> cluster() {
        return proxy(CLUSTER);
    }

    /// For webhooks that have a URL.
    public Optional<EgressProxy> controlPlane() {
        return proxy(CONTROL_PLANE);
    }

    /// Empty for direct connections.
    public Optional<EgressProxy> proxy(String name) {
        return selections.getOrDefault(name, Optional.empty());
    }
}
