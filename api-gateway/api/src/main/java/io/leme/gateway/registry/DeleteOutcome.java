package io.leme.gateway.registry;

import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.status.ApiStatus;

/// The result of a delete.
public sealed interface DeleteOutcome {
    /// The object is removed; the response is a Status whose details carry its uid.
    record Gone(ApiStatus status) implements DeleteOutcome {}

    /// The response is the object: either it still waits for its finalizers, or its kind returns
    /// the last state.
    record LastState(ApiObject object) implements DeleteOutcome {}
}
