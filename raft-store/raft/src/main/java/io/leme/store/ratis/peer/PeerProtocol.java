package io.leme.store.ratis.peer;

import io.leme.store.consensus.LogPosition;
import io.leme.store.error.GrpcCode;
import io.leme.store.ratis.transport.OutboundMessage;
import io.leme.store.ratis.transport.StreamException;
import java.nio.ByteBuffer;

/// The methods of our own gRPC service on the peer port. Messages are plain bytes. A request is the
/// cluster id (8 bytes), the kind of the call (1 byte) and the payload.
public final class PeerProtocol {
    private static final String SERVICE = "/leme.Peer/";

    /// One request and its reply ([PeerReply]).
    static final String CALL = SERVICE + "Call";

    /// One request, and the whole state as a stream of
    /// [io.leme.store.ratis.checkpoint.CheckpointFrame].
    static final String CHECKPOINT = SERVICE + "Checkpoint";

    /// Any number of requests and replies ([CallStream]). Each message begins with a number (8
    /// bytes), which the reply repeats. A reply without more says that the call has failed.
    static final String CALLS = SERVICE + "Calls";

    /// A stream of committed entries, without replies ([CommitNotifier]).
    static final String COMMITTED = SERVICE + "Committed";

    /// A stream of flush notices ([io.leme.store.ratis.replication.FollowerCommit]). The follower
    /// sends one empty message at its beginning, which older releases don't, and then those of
    /// [io.leme.store.ratis.replication.NoticeDemand].
    static final String FLUSHED = SERVICE + "Flushed";

    /// Asks for the members of the cluster. The only call that may come with cluster id 0, from a
    /// member that doesn't know its cluster yet.
    public static final byte DESCRIBE = 18;

    /// The kind of checkpoint requests and notices, which their method identifies.
    static final byte NO_KIND = 0;

    private static final int HEADER_BYTES = Long.BYTES + 1;

    private PeerProtocol() {}

    /// The bytes before the payload of a request.
    static byte[] header(long cluster, byte kind) {
        return ByteBuffer.allocate(HEADER_BYTES).putLong(cluster).put(kind).array();
    }

    static byte[] number(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }

    static byte[] remaining(ByteBuffer message) {
        byte[] remaining = new byte[message.remaining()];
        message.get(remaining);
        return remaining;
    }

    static OutboundMessage notice(long cluster, LogPosition position) {
        return OutboundMessage.of(
                header(cluster, NO_KIND), number(position.term()), number(position.index()));
    }

    /// @throws StreamException if it is no request, or one of another cluster
    static Request parse(ByteBuffer frame, long cluster) {
        if (frame.remaining() < HEADER_BYTES) {
            throw new StreamException(
                    GrpcCode.INVALID_ARGUMENT, "a peer request of " + frame.remaining() + " bytes");
        }
        long theirs = frame.getLong();
        byte kind = frame.get();
        if (theirs != cluster && !(theirs == 0 && kind == DESCRIBE)) {
            throw new StreamException(
                    GrpcCode.PERMISSION_DENIED, "a member of cluster " + Long.toHexString(theirs));
        }
        return new Request(kind, frame);
    }

    /// @param body a view of the payload
    record Request(byte kind, ByteBuffer body) {
        byte[] payload() {
            return remaining(body.duplicate());
        }
    }
}
