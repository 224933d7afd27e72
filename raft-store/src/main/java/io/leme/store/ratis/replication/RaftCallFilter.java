package io.leme.store.ratis.replication;

import io.leme.store.base.Ticker;
import io.leme.store.consensus.PeerCounters;
import io.leme.store.error.GrpcCode;
import io.leme.store.ratis.config.PeerIds;
import io.leme.store.ratis.log.Generations;
import io.leme.store.ratis.transport.PeerStream;
import io.leme.store.ratis.transport.StreamException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Refuses two kinds of Raft's calls that Ratis would serve.
///
/// - Calls for another member. They arrive when this member has the address of that one, or was
///   started with the wrong data directory. The leader would count its replies as the other's.
/// - Calls from the members that a forced new cluster has left behind. They have the same cluster
///   id, and may still elect a leader among themselves. Ratis follows every leader with a higher
///   term, which would replace the log of the new cluster by its own. They are known by their terms
///   ([Generations]), and by their ids where an earlier release has forced the cluster.
public final class RaftCallFilter {
    private static final Logger LOG = LoggerFactory.getLogger(RaftCallFilter.class);
    private static final Duration BETWEEN_WARNINGS = Duration.ofMinutes(1);

    private final ByteString self;
    private final ByteString group;
    private final String identity;
    private final Set<Long> former;
    private final LongSupplier ownTerm;
    private final Function<Long, Optional<PeerCounters>> counters;
    private final Ticker ticker;
    private long nextWarningNanos;

    /// @param counters the counts of a member, if it is known
    public RaftCallFilter(
            long self,
            long cluster,
            Set<Long> former,
            LongSupplier ownTerm,
            Function<Long, Optional<PeerCounters>> counters,
            Ticker ticker) {
        this.counters = counters;
        this.self = PeerIds.peer(self).toByteString();
        this.group = PeerIds.group(cluster).toByteString();
        this.identity = "member %x of cluster %x".formatted(self, cluster);
        this.former = former;
        this.ownTerm = ownTerm;
        this.ticker = ticker;
        this.nextWarningNanos = ticker.nanos();
    }

    /// Lets a call of a leader pass, and counts its bytes for that member.
    ///
    /// @throws StreamException if the call is refused
    public void admitLeader(RaftRpcRequestProto header, long term, PeerStream stream) {
        admit(header, term, stream, () -> warnOfMismatch(header));
    }

    /// The same without a warning: a candidate may have the wrong data directory itself, while a
    /// leader has a quorum on its side.
    public void admitCandidate(RaftRpcRequestProto header, long term, PeerStream stream) {
        admit(header, term, stream, () -> {});
    }

    private void admit(
            RaftRpcRequestProto header, long term, PeerStream stream, Runnable onMismatch) {
        Optional<Long> caller = PeerIds.parseMember(header.getRequestorId().toStringUtf8());
        if (caller.filter(former::contains).isPresent()) {
            throw removed();
        }
        if (!header.getReplyId().equals(self) || !header.getRaftGroupId().getId().equals(group)) {
            onMismatch.run();
            throw new StreamException(GrpcCode.PERMISSION_DENIED, "this is " + identity);
        }
        if (Generations.isEarlier(term, ownTerm.getAsLong())) {
            throw removed();
        }
        caller.flatMap(counters).ifPresent(stream::countFor);
    }

    private static StreamException removed() {
        return new StreamException(
                GrpcCode.PERMISSION_DENIED,
                "the member has been permanently removed from the cluster");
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
        return PeerIds.parseMember(id.toStringUtf8()).map(Long::toHexString).orElse("?");
    }
}
