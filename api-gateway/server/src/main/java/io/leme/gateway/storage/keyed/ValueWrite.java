package io.leme.gateway.storage.keyed;

import io.leme.gateway.storage.format.NewValue;
import io.leme.gateway.storage.format.ObjectValues;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.util.function.Function;

/// The result of writing an object.
///
/// @param value what was sent last
record ValueWrite(NewValue value, KeySpace.Attempt attempt) {
    /// Sends a value. If it is too large for the store, sends it again in a smaller encoding: JSON
    /// inflates binary data, so kube-apiserver can store objects whose JSON does not fit.
    ///
    /// @param put writes the bytes
    static ValueWrite of(
            ObjectValues values,
            String key,
            NewValue value,
            Function<byte[], KeySpace.Attempt> put) {
        try {
            return new ValueWrite(value, put.apply(values.toStorage(key, value)));
        } catch (ApiException failure) {
            failure.throwUnless(StatusReason.REQUEST_ENTITY_TOO_LARGE);
            NewValue smaller = values.smaller(value).orElseThrow(() -> failure);
            return new ValueWrite(smaller, put.apply(values.toStorage(key, smaller)));
        }
    }
}
