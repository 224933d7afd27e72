package io.leme.store.consensus;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/// Calls between members, over the peer port. Payloads are at most 8 MiB.
public interface PeerCalls {
    /// Fails with [io.leme.store.error.StoreErrorException]: an error of the UNAVAILABLE family
    /// when the peer cannot be reached or has no handler, otherwise the StoreErrorException of the
    /// handler.
    CompletableFuture<byte[]> call(long member, byte kind, byte[] payload, Duration deadline);

    /// Registers the handler for a kind of call. Kinds below 16 are reserved for the log.
    void serve(byte kind, Handler handler);

    /// A payload of numbers, 8 bytes each.
    static byte[] payload(long... numbers) {
        ByteBuffer buffer = ByteBuffer.allocate(Long.BYTES * numbers.length);
        buffer.asLongBuffer().put(numbers);
        return buffer.array();
    }

    @FunctionalInterface
    interface Handler {
        CompletableFuture<byte[]> handle(byte[] payload);
    }
}
