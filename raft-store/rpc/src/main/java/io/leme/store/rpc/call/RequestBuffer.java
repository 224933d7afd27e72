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
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufInputStream;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/// The bytes of one request. A write is parsed in place, in an array that the next request of the
/// event loop reuses, so that its values are allocated only once, in the log entry.
///
/// Belongs to the event loop.
public final class RequestBuffer extends ByteBufInputStream implements KnownLength {
    private static final int MIN_BYTES = 1 << 10;

    /// Arrays are a multiple of this, so that they fit requests of a similar size.
    private static final int STEP_BYTES = 256;

    private static final ThreadLocal<byte @Nullable []> SPARE = new ThreadLocal<>();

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
            SPARE.set(array);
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

    /// A much larger array is left alone, because the request has reserved memory by its own size.
    private static byte[] take(int length) {
        byte[] spare = SPARE.get();
        if (spare == null || spare.length < length || spare.length > length + length / 2) {
            return new byte[Math.ceilDiv(length, STEP_BYTES) * STEP_BYTES];
        }
        SPARE.set(null);
        return spare;
    }
}
