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
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Refuses three kinds of Raft's calls that Ratis would serve.
///
/// - Calls for another member. They arrive when this member has the address of that one, or was
///   started with the wrong data directory. The leader would count its replies as the other's.
/// - Calls from the members that a forced new cluster has left behind. They have the same cluster
///   id, and may still elect a leader among themselves. Ratis follows every leader with a higher
///   term, which would replace the log of the new cluster by its own. They are known by their terms
///   ([Generations]), and by their ids where an earlier release has forced the cluster.
/// - Calls from members that have begun with another state, because they were restored from another
///   backup, or not at all. Raft compares only the logs, which would match.
public final class RaftCallFilter {
    private static final Logger LOG = LoggerFactory.getLogger(RaftCallFilter.class);
    private static final Duration BETWEEN_WARNINGS = Duration.ofMinutes(1);

    private final ByteString self;
    private final ByteString group;
    private final String identity;
    private final Set<Long> former;
    private final Supplier<OptionalLong> origin;
    private final LongSupplier ownTerm;
    private final Function<Long, Optional<PeerCounters>> counters;
    private final Ticker ticker;
    private long nextWarningNanos;

    /// @param origin of this member's state; empty while it has no data
    /// @param counters the counts of a member, if it is known
    public RaftCallFilter(
            long self,
            long cluster,
            Set<Long> former,
            Supplier<OptionalLong> origin,
            LongSupplier ownTerm,
            Function<Long, Optional<PeerCounters>> counters,
            Ticker ticker) {
        this.counters = counters;
        this.self = PeerIds.peer(self).toByteString();
        this.group = PeerIds.group(cluster).toByteString();
        this.identity = "member %x of cluster %x".formatted(self, cluster);
        this.former = former;
        this.origin = origin;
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
        requireSameOrigin(header, stream);
        caller.flatMap(counters).ifPresent(stream::countFor);
    }

    /// @throws StreamException if both members have an origin, and these differ
    void requireSameOrigin(RaftRpcRequestProto header, PeerStream stream) {
        OptionalLong own = origin.get();
        Optional<String> theirs = stream.origin();
        if (own.isEmpty()
                || theirs.isEmpty()
                || theirs.get().equals(Long.toHexString(own.getAsLong()))) {
            return;
        }
        if (isWarningDue()) {
            LOG.error(
                    "member {} is refused, because it has begun with another state (origin {})"
                            + " than this one (origin {}): restore all members from the same"
                            + " backup, with the same arguments and release",
                    memberText(header.getRequestorId()),
                    theirs.get(),
                    Long.toHexString(own.getAsLong()));
        }
        throw new StreamException(
                GrpcCode.FAILED_PRECONDITION, "the members have begun with different states");
    }

    private synchronized boolean isWarningDue() {
        long now = ticker.nanos();
        boolean due = now - nextWarningNanos >= 0;
        if (due) {
            nextWarningNanos = now + BETWEEN_WARNINGS.toNanos();
        }
        return due;
    }

    /// The refusal of a call of a former member.
    public static StreamException removed() {
        return new StreamException(
                GrpcCode.PERMISSION_DENIED,
                "the member has been permanently removed from the cluster");
    }

    /// Begins with etcd's words, because the start script of bitnami's image waits for them, and
    /// then replaces the member.
    private void warnOfMismatch(RaftRpcRequestProto header) {
        if (!isWarningDue()) {
            return;
        }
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
