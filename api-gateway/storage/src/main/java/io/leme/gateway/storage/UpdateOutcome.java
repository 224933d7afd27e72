package io.leme.gateway.storage;

import io.leme.machinery.codec.ApiObject;

/// The result of a guaranteed update.
///
/// @param effect kind of change
/// @param object new state; after a deletion the last state, with the revision of the deletion
public record UpdateOutcome(Effect effect, ApiObject object) {
    /// The kind of change.
    public enum Effect {
        CREATED,
        UPDATED,
        UNCHANGED,
        DELETED
    }
}
