package io.leme.gateway.storage.route;

import io.leme.gateway.storage.keyed.KeySpace;
import io.leme.machinery.meta.WriteGuard;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.util.List;

/// Refuses all writes. Requests are refused before they get here; this holds for the gateway's own
/// code too.
public final class ReadOnlyKeySpace extends ForwardingKeySpace {
    public ReadOnlyKeySpace(KeySpace keys) {
        super(keys);
    }

    @Override
    public Attempt put(String key, byte[] value, long expected, List<WriteGuard> guards) {
        throw refusal();
    }

    @Override
    public Creation create(String key, byte[] value, Version other, List<WriteGuard> guards) {
        throw refusal();
    }

    @Override
    public Attempt delete(String key, long expected, List<WriteGuard> guards) {
        throw refusal();
    }

    private static ApiException refusal() {
        return ApiErrors.of(StatusReason.FORBIDDEN, "the gateway is read-only");
    }
}
