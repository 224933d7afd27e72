package io.leme.store.consensus.ratis.peer;

import io.leme.store.base.Ticker;
import io.leme.store.consensus.ratis.config.PeerIds;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Refuses two kinds of Raft's calls that Ratis would serve.
///
/// - Calls for another member. They arrive when this member has the address of that one, or was
///   started with the wrong data directory. The leader would count its replies as the other's.
/// - Calls from the members that a forced new cluster has left behind. They have the same cluster
///   id, and may still elect a leader among themselves. Ratis follows every leader with a higher
///   term, which would replace the log of the new cluster by its own.
final class RaftCallFilter implements ServerInterceptor {
    private static final Logger LOG = LoggerFactory.getLogger(RaftCallFilter.class);
    private static final Duration BETWEEN_WARNINGS = Duration.ofMinutes(1);

    private final ByteString self;
    private final ByteString group;
    private final String identity;
    private final Set<Long> former;
    private final Ticker ticker;
    private long nextWarningNanos;

    RaftCallFilter(long self, long cluster, Set<Long> former, Ticker ticker) {
        this.self = PeerIds.peer(self).toByteString();
        this.group = PeerIds.group(cluster).toByteString();
        this.identity = "member %x of cluster %x".formatted(self, cluster);
        this.former = former;
        this.ticker = ticker;
        this.nextWarningNanos = ticker.nanos();
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        return new RefusingListener<>(next.startCall(call, headers), call);
    }

    private Optional<String> refusal(Object message, RaftRpcRequestProto header) {
        if (CallerInterceptor.caller(header).filter(former::contains).isPresent()) {
            return Optional.of("the member has been permanently removed from the cluster");
        }
        if (header.getReplyId().equals(self) && header.getRaftGroupId().getId().equals(group)) {
            return Optional.empty();
        }
        // A candidate may have the wrong data directory itself; a leader has a quorum on its side.
        if (!(message instanceof RequestVoteRequestProto)) {
            warnOfMismatch(header);
        }
        return Optional.of("this is " + identity);
    }

    /// Begins with etcd's words, because the start script of bitnami's image waits for them, and
    /// then replaces the member.
    private synchronized void warnOfMismatch(RaftRpcRequestProto header) {
        long now = ticker.nanos();
        if (now - nextWarningNanos < 0) {
            return;
        }
        nextWarningNanos = now + BETWEEN_WARNINGS.toNanos();
        LOG.warn(
                "ignored streaming request; ID mismatch: member {} calls member {} of cluster {},"
                        + " but the data directory is that of {}",
                memberText(header.getRequestorId()),
                memberText(header.getReplyId()),
                PeerIds.cluster(header.getRaftGroupId()).map(Long::toHexString).orElse("?"),
                identity);
    }

    private static String memberText(ByteString id) {
        return PeerTraffic.parseMember(id.toStringUtf8()).map(Long::toHexString).orElse("?");
    }

    /// Checks the first message only, because all of a call have the same sender and recipient.
    private final class RefusingListener<Q> extends SimpleForwardingServerCallListener<Q> {
        private final ServerCall<Q, ?> call;
        private boolean checked;
        private boolean refused;

        RefusingListener(ServerCall.Listener<Q> served, ServerCall<Q, ?> call) {
            super(served);
            this.call = call;
        }

        @Override
        public void onMessage(Q message) {
            if (!checked) {
                checked = true;
                CallerInterceptor.header(message)
                        .flatMap(header -> refusal(message, header))
                        .ifPresent(this::refuse);
            }
            if (!refused) {
                super.onMessage(message);
            }
        }

        private void refuse(String why) {
            refused = true;
            call.close(Status.PERMISSION_DENIED.withDescription(why), new Metadata());
        }

        @Override
        public void onHalfClose() {
            if (!refused) {
                super.onHalfClose();
            }
        }
    }
}
