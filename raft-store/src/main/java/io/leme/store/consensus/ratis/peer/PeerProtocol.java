package io.leme.store.consensus.ratis.peer;

import io.leme.store.consensus.LogPosition;
import io.leme.store.consensus.ratis.config.RatisSettings;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;

/// The methods of our own gRPC service on the peer port. Messages are plain bytes. A request is the
/// cluster id (8 bytes), the kind of the call (1 byte) and the payload.
public final class PeerProtocol {
    static final String SERVICE = "leme.Peer";

    /// One request and its reply ([PeerReply]).
    static final MethodDescriptor<byte[], byte[]> CALL =
            method("Call", MethodDescriptor.MethodType.UNARY);

    /// The whole state as a stream of [io.leme.store.consensus.ratis.checkpoint.CheckpointFrame].
    static final MethodDescriptor<byte[], byte[]> CHECKPOINT =
            method("Checkpoint", MethodDescriptor.MethodType.SERVER_STREAMING);

    /// Any number of requests and replies ([CallStream]). Each message begins with a number (8
    /// bytes), which the reply repeats. A reply without more says that the call has failed.
    static final MethodDescriptor<byte[], byte[]> CALLS =
            method("Calls", MethodDescriptor.MethodType.BIDI_STREAMING);

    /// A stream of committed entries, without replies
    /// ([io.leme.store.consensus.ratis.patch.CommitNotifier]).
    public static final MethodDescriptor<byte[], byte[]> COMMITTED =
            method("Committed", MethodDescriptor.MethodType.CLIENT_STREAMING);

    /// A stream of flush notices ([io.leme.store.consensus.ratis.patch.FollowerCommit]). The
    /// follower sends one empty message at its beginning, which older releases don't.
    public static final MethodDescriptor<byte[], byte[]> FLUSHED =
            method("Flushed", MethodDescriptor.MethodType.BIDI_STREAMING);

    static final int MAX_MESSAGE_BYTES = RatisSettings.MAX_ENTRY_BYTES + (1 << 20);

    /// Asks for the members of the cluster. The only call that may come with cluster id 0, from a
    /// member that doesn't know its cluster yet.
    static final byte DESCRIBE = 18;

    private static final byte NOTICE = 0;

    private static final int HEADER_BYTES = Long.BYTES + 1;

    private PeerProtocol() {}

    static byte[] request(long cluster, byte kind, byte[] payload) {
        return ByteBuffer.allocate(HEADER_BYTES + payload.length)
                .putLong(cluster)
                .put(kind)
                .put(payload)
                .array();
    }

    static byte[] numbered(long number, byte[] message) {
        return ByteBuffer.allocate(Long.BYTES + message.length)
                .putLong(number)
                .put(message)
                .array();
    }

    static byte[] remaining(ByteBuffer message) {
        byte[] remaining = new byte[message.remaining()];
        message.get(remaining);
        return remaining;
    }

    public static byte[] notice(long cluster, LogPosition position) {
        byte[] payload =
                ByteBuffer.allocate(2 * Long.BYTES)
                        .putLong(position.term())
                        .putLong(position.index())
                        .array();
        return request(cluster, NOTICE, payload);
    }

    /// @throws IllegalArgumentException if the frame is too short
    static Request parse(byte[] frame) {
        if (frame.length < HEADER_BYTES) {
            throw new IllegalArgumentException("a peer request of " + frame.length + " bytes");
        }
        ByteBuffer buffer = ByteBuffer.wrap(frame);
        return new Request(buffer.getLong(), buffer.get(), buffer.slice());
    }

    /// @param body a view of the payload
    record Request(long cluster, byte kind, ByteBuffer body) {
        byte[] payload() {
            return remaining(body.duplicate());
        }
    }

    private static MethodDescriptor<byte[], byte[]> method(
            String name, MethodDescriptor.MethodType type) {
        return MethodDescriptor.<byte[], byte[]>newBuilder()
                .setType(type)
                .setFullMethodName(MethodDescriptor.generateFullMethodName(SERVICE, name))
                .setRequestMarshaller(PlainBytes.INSTANCE)
                .setResponseMarshaller(PlainBytes.INSTANCE)
                .build();
    }

    private enum PlainBytes implements MethodDescriptor.Marshaller<byte[]> {
        INSTANCE;

        @Override
        public InputStream stream(byte[] value) {
            return new ByteArrayInputStream(value);
        }

        @Override
        public byte[] parse(InputStream stream) {
            try {
                return stream.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
