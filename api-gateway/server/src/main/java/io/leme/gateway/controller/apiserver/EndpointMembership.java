package io.leme.gateway.controller.apiserver;

import io.leme.machinery.meta.ObjectMeta;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/// Decides which addresses the service `kubernetes` leads to, as `--endpoint-reconciler-type` says.
public interface EndpointMembership {
    /// Tells the other servers that this one is running. Called in every round.
    default void announce() {}

    /// Tells the other servers that this one stops.
    default void withdraw() {}

    /// @param present the addresses that the endpoints have
    /// @param metadata of the endpoints, in which notes may be kept
    /// @param serving false when this server stops
    /// @return the addresses that they should have
    Set<String> addresses(Set<String> present, ObjectMeta metadata, boolean serving);

    /// The type `master-count`: each server adds itself, and removes those that follow it in the
    /// order of addresses while there are too many.
    ///
    /// @param own address of this server
    /// @param count of all servers
    record ByCount(String own, int count) implements EndpointMembership {
        @Override
        public Set<String> addresses(Set<String> present, ObjectMeta metadata, boolean serving) {
            var all = new TreeSet<>(present);
            if (!serving) {
                all.remove(own);
                return all;
            }
            all.add(own);
            while (all.size() > count) {
                all.remove(Objects.requireNonNullElse(all.higher(own), all.first()));
            }
            return all;
        }
    }
}
