package io.leme.store.rpc.call;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.Status;
import io.grpc.protobuf.ProtoUtils;
import io.leme.store.base.SpareArrays;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufInputStream;
import java.io.InputStream;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The bytes of one request. A write is parsed in place, in an array that the next request of the
/// event loop reuses, so that its values are allocated only once, in the log entry.
///
/// Belongs to the event loop.
public final class RequestBuffer extends ByteBufInputStream implements KnownLength {
    private static final int MIN_BYTES = 1 << 10;

    /// Each doubling has so many sizes of arrays, so that they fit requests of a similar size.
    private static final int SIZES_PER_DOUBLING = 8;

    /// The unused arrays by their size.
    private static final ThreadLocal<Map<Integer, SpareArrays>> SPARES =
            ThreadLocal.withInitial(HashMap::new);

    private final ByteBuf message;
    private byte @Nullable [] array;

    public RequestBuffer(ByteBuf message) {
        super(message);
        this.message = message;
    }

    /// Parses a request so that its byte strings are valid only until [#recycle].
    public static <T extends Message> Marshaller<T> inPlace(
            T prototype, Parser<T> parser, int maxDepth) {
        var copying =
                (PrototypeMarshaller<T>)
                        ProtoUtils.marshallerWithRecursionLimit(prototype, maxDepth);
        return new PrototypeMarshaller<>() {
            @Override
            public T getMessagePrototype() {
                return prototype;
            }

            @Override
            public Class<T> getMessageClass() {
                return copying.getMessageClass();
            }

            @Override
            public InputStream stream(T request) {
                return copying.stream(request);
            }

            @Override
            public T parse(InputStream stream) {
                return stream instanceof RequestBuffer buffer
                                && buffer.message.isReadable(MIN_BYTES)
                        ? buffer.parse(parser, maxDepth)
                        : copying.parse(stream);
            }
        };
    }

    /// May be called only when the call has succeeded. After a timeout or a cancellation, its
    /// command may still be on its way into the log.
    public void recycle() {
        if (array != null) {
            spares(array.length).add(array);
            array = null;
        }
    }

    private <T> T parse(Parser<T> parser, int maxDepth) {
        int length = message.readableBytes();
        byte[] bytes = take(length);
        array = bytes;
        message.readBytes(bytes, 0, length);
        CodedInputStream input = UnsafeByteOperations.unsafeWrap(bytes, 0, length).newCodedInput();
        input.enableAliasing(true);
        input.setRecursionLimit(maxDepth);
        try {
            T request = parser.parseFrom(input);
            input.checkLastTagWas(0);
            return request;
        } catch (InvalidProtocolBufferException malformed) {
            throw Status.INTERNAL.withCause(malformed).asRuntimeException();
        }
    }

    private static byte[] take(int length) {
        int step = Integer.highestOneBit(length) / SIZES_PER_DOUBLING;
        return spares(Math.ceilDiv(length, step) * step).take();
    }

    private static SpareArrays spares(int size) {
        return SPARES.get().computeIfAbsent(size, SpareArrays::new);
    }
}
