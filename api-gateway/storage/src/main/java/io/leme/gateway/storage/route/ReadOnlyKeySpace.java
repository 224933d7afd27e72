package io.leme.gateway.storage.route;

import io.leme.gateway.storage.keyed.KeySpace;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.StatusReason;
import java.util.function.Supplier;

/// Refuses all writes. Requests are refused before they get here; this holds for the gateway's own
/// code too.
public final class ReadOnlyKeySpace extends ForwardingKeySpace {
    public ReadOnlyKeySpace(KeySpace keys) {
        super(keys);
    }

    @Override
    <T> T write(Supplier<T> write) {
        throw ApiErrors.of(StatusReason.FORBIDDEN, "the gateway is read-only");
    }
}
