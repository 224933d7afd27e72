package io.leme.store.service;

import io.leme.store.consensus.PeerCalls;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/// Members of one process that call each other. Who serves nothing cannot be reached.
public final class DirectCalls {
    private final Map<Long, Map<Byte, PeerCalls.Handler>> members = new HashMap<>();

    public PeerCalls of(long self) {
        Map<Byte, PeerCalls.Handler> own = members.computeIfAbsent(self, id -> new HashMap<>());
        return new PeerCalls() {
            @Override
            public CompletableFuture<byte[]> call(
                    long member, byte kind, byte[] payload, Duration deadline) {
                Handler handler = members.getOrDefault(member, Map.of()).get(kind);
                return handler == null
                        ? CompletableFuture.failedFuture(
                                new StoreErrorException(StoreError.TIMEOUT_CONNECTION_LOST))
                        : handler.handle(payload);
            }

            @Override
            public void serve(byte kind, Handler handler) {
                own.put(kind, handler);
            }
        };
    }
}
