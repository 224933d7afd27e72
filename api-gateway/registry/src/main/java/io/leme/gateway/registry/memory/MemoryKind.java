package io.leme.gateway.registry.memory;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.machinery.meta.GroupVersion;

/// The behaviour of one kind of [MemoryResource]. Its methods are called one at a time.
///
/// @param <S> the parsed `spec`; a write that leaves it equal restarts nothing
public interface MemoryKind<S> {
    /// The group and version of the kinds that control a cluster for tests.
    GroupVersion SIMULATION = new GroupVersion("simulation.leme.io", "v1alpha1");

    /// Begin it with [MemoryResource#describe].
    ResourceDefinition definition();

    int maxObjects();

    /// Reads a `spec`, and reports its mistakes to the fields. It has no effect.
    S parse(StrictField spec);

    /// Activates a valid object. If it replaces another, that is stopped afterwards.
    ///
    /// @throws io.leme.machinery.meta.status.ApiException to refuse the write
    Running start(String name, S spec);

    /// An active object.
    interface Running {
        /// The present `status`, owned by the caller.
        ObjectNode status();

        /// Called once, when the object is deleted or replaced.
        void stop();
    }
}
