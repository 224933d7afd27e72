package io.leme.store.rpc.kv;

import com.google.protobuf.MessageLite;
import io.grpc.KnownLength;
import java.io.IOException;
import java.io.UncheckedIOException;

/// The size of a response is the sum of both methods, because sending releases a buffered response
/// and produces a lazy one.
public final class ResponseSizes {
    private ResponseSizes() {}

    public static long beforeSending(Object response) {
        try {
            return switch (response) {
                case BufferedRangeResponse piece -> piece.keys().bytes();
                case KnownLength encoded -> encoded.available();
                case MessageLite message -> message.getSerializedSize();
                default -> 0;
            };
        } catch (IOException inMemory) {
            throw new UncheckedIOException(inMemory);
        }
    }

    public static long afterSending(Object response) {
        return response instanceof LazyRangeResponse lazy ? lazy.sentBytes() : 0;
    }
}
