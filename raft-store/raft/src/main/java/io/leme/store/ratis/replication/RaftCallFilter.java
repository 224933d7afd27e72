package io.leme.store.ratis.replication;

import io.leme.store.base.Ticker;
import io.leme.store.consensus.Lineage;
import io.leme.store.consensus.LogPosition;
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
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Refuses four kinds of Raft's calls that Ratis would serve.
///
/// - Calls for another member. They arrive when this member has the address of that one, or was
///   started with the wrong data directory. The leader would count its replies as the other's.
/// - Calls from the members that a forced new cluster has left behind. They have the same cluster
///   id, and may still elect a leader among themselves. Ratis follows every leader with a higher
///   term, which would replace the log of the new cluster by its own. They are known by their terms
///   ([Generations]), and by their ids where an earlier release has forced the cluster.
/// - Calls from members that have begun with another state, because they were restored from another
///   backup, or not at all. Raft compares only the logs, which would match.
/// - Calls from members with another past ([LineageGuard]).
public final class RaftCallFilter {
    private static final Logger LOG = LoggerFactory.getLogger(RaftCallFilter.class);
    private static final Duration BETWEEN_WARNINGS = Duration.ofMinutes(1);

    private final ByteString self;
    private final ByteString group;
    private final String identity;
    private final Set<Long> former;
    private final Supplier<OptionalLong> origin;
    private final LineageGuard lineage;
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
            LineageGuard lineage,
            LongSupplier ownTerm,
            Function<Long, Optional<PeerCounters>> counters,
            Ticker ticker) {
        this.counters = counters;
        this.self = PeerIds.peer(self).toByteString();
        this.group = PeerIds.group(cluster).toByteString();
        this.identity = "member %x of cluster %x".formatted(self, cluster);
        this.former = former;
        this.origin = origin;
        this.lineage = lineage;
        this.ownTerm = ownTerm;
        this.ticker = ticker;
        this.nextWarningNanos = ticker.nanos();
    }

    /// Lets a call of a leader pass, and counts its bytes for that member.
    ///
    /// @throws StreamException if the call is refused
    public void admitLeader(RaftRpcRequestProto header, long term, PeerStream stream) {
        admit(header, term, stream, () -> warnOfMismatch(header));
        requireSameOrigin(header, term, stream);
        lineage.admit(leader(header, term), stream);
    }

    /// Checks the messages of a leader's stream, which was admitted with its first one.
    Consumer<AppendEntriesRequestProto> admitAppends(
            AppendEntriesRequestProto first, PeerStream stream) {
        RaftRpcRequestProto header = first.getServerRequest();
        long term = first.getLeaderTerm();
        var checked = new AtomicReference<>(lineage.lastTerm());
        admitLeader(header, term, stream);

        LineageGuard.Leader leader = leader(header, term);
        return request -> {
            // A checkpoint of an earlier leader may have replaced the state since, and the log may
            // have had entries that were not applied yet.
            requireSameOrigin(header, term, stream);
            Optional<Lineage.Term> latest = lineage.lastTerm();
            if (!checked.getAndSet(latest).equals(latest)) {
                lineage.check(leader, stream);
            }
            if (term >= ownTerm.getAsLong()) {
                checkEntries(leader, request);
            }
        };
    }

    private void checkEntries(LineageGuard.Leader leader, AppendEntriesRequestProto request) {
        TermIndexProto before = request.getPreviousLog();
        LogPosition previous =
                request.hasPreviousLog()
                        ? new LogPosition(before.getTerm(), before.getIndex())
                        : LogPosition.NONE;
        LogPosition last = previous;
        if (request.getEntriesCount() > 0) {
            LogEntryProto entry = request.getEntriesList().getLast();
            last = new LogPosition(entry.getTerm(), entry.getIndex());
        }
        lineage.check(leader, previous, last);
    }

    private static LineageGuard.Leader leader(RaftRpcRequestProto header, long term) {
        return new LineageGuard.Leader(memberText(header.getRequestorId()), term);
    }

    /// The same without a warning: a candidate may have the wrong data directory itself, while a
    /// leader has a quorum on its side.
    public void admitCandidate(RaftRpcRequestProto header, long term, PeerStream stream) {
        admit(header, term, stream, () -> {});
        if (hasOtherOrigin(header, stream)) {
            throw LineageGuard.otherPast();
        }
        lineage.admitCandidate(stream);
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

    private void requireSameOrigin(RaftRpcRequestProto header, long term, PeerStream stream) {
        if (hasOtherOrigin(header, stream)) {
            throw lineage.refuse(leader(header, term));
        }
    }

    /// Also compares members that have only entry 0, and those of earlier releases.
    private boolean hasOtherOrigin(RaftRpcRequestProto header, PeerStream stream) {
        OptionalLong own = origin.get();
        Optional<String> theirs = stream.origin();
        if (own.isEmpty()
                || theirs.isEmpty()
                || theirs.get().equals(Long.toHexString(own.getAsLong()))) {
            return false;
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
        return true;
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
