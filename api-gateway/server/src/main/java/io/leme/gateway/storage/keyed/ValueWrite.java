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
            return new ValueWrite(value, put.apply(values.toStorage(key, value)));
        } catch (ApiException failure) {
            failure.throwUnless(StatusReason.REQUEST_ENTITY_TOO_LARGE);
            if (!replacesProtobuf.getAsBoolean()) {
                throw failure;
            }
            NewValue smaller = values.smaller(value).orElseThrow(() -> failure);
            return new ValueWrite(smaller, put.apply(values.toStorage(key, smaller)));
        }
    }
}
