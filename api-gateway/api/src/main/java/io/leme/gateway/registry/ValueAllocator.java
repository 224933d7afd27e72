package io.leme.gateway.registry;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.WriteGuard;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Gives the objects of a kind the values that they can't share. Any method may run more than once
/// for one request.
public interface ValueAllocator {
    /// For kinds without such values.
    ValueAllocator NONE = new ValueAllocator() {};

    /// Refuses a new object that asks for what can never be reserved. Runs before validation,
    /// because kube-apiserver reserves first.
    default void requireReservable(ObjectNode object, boolean dryRun) {}

    /// Reserves what only one object can have, such as an address, and sets it on the object. Runs
    /// last before a write, and again for each attempt; the object keeps what it already has.
    ///
    /// @param current present state, null for a new object
    /// @param dryRun whether to check only, and reserve nothing
    /// @return the guards of the write, which fail once a reservation is lost
    default List<WriteGuard> reserve(
            ObjectNode object, @Nullable ObjectNode current, boolean dryRun) {
        return List.of();
    }

    /// Releases what an object had reserved.
    ///
    /// @param remaining current state, whose reservations stay; null when the object was deleted or
    ///   never stored
    default void release(ObjectNode before, @Nullable ObjectNode remaining) {}
}
