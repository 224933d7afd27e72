package io.leme.gateway.storage.keyed;

import io.leme.gateway.storage.format.NewValue;
import io.leme.gateway.storage.format.ObjectValues;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/// The result of writing an object.
///
/// @param value what was sent last
record ValueWrite(NewValue value, KeySpace.Attempt attempt) {
    /// Sends a value. If it is too large for the store and replaces protobuf, sends it again in
    /// that encoding: kube-apiserver can store objects whose JSON does not fit. JSON never turns
    /// into protobuf here, because gateways of earlier releases could no longer list the kind.
    ///
    /// @param replacesProtobuf asked only if the value is too large
    /// @param put writes the bytes
    static ValueWrite of(
            ObjectValues values,
            String key,
            NewValue value,
            BooleanSupplier replacesProtobuf,
            Function<byte[], KeySpace.Attempt> put) {
        try {
            return send(values, key, value, put);
        } catch (ApiException failure) {
            failure.throwUnless(StatusReason.REQUEST_ENTITY_TOO_LARGE);
            if (!replacesProtobuf.getAsBoolean()) {
                throw failure;
            }
            NewValue smaller = values.smaller(value).orElseThrow(() -> failure);
            return send(values, key, smaller, put);
        }
    }

    /// Sends a value as it is.
    static ValueWrite send(
            ObjectValues values,
            String key,
            NewValue value,
            Function<byte[], KeySpace.Attempt> put) {
        byte[] stored = values.toStorage(key, value);
        KeySpace.Attempt attempt = null;
        try {
            attempt = put.apply(stored);
            return new ValueWrite(value, attempt);
        } finally {
            if (!(attempt instanceof KeySpace.Attempt.Done)) {
                values.ownWrites().remove(key, stored);
            }
        }
    }
}
