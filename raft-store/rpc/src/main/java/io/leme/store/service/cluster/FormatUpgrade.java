package io.leme.store.service.cluster;

import io.leme.store.command.MetaChange.RaiseFormat;
import io.leme.store.command.Result;
import io.leme.store.consensus.LeaderView;
import io.leme.store.consensus.PeerCalls;
import io.leme.store.consensus.Proposer;
import io.leme.store.consensus.ReadIndex;
import io.leme.store.storage.StateFormat;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Raises the format of the state as soon as every member agrees to a later one. The leader asks
/// them; one that does not answer counts as not agreeing, like a member of a release that does not
/// support the request.
///
/// [#run] has to be called once a second.
public final class FormatUpgrade {
    private static final Logger LOG = LoggerFactory.getLogger(FormatUpgrade.class);

    /// The request is empty; the answer is one octet, the highest format that the member agrees to.
    private static final byte HIGHEST_FORMAT = 24;

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final Formats formats;
    private final LeaderView leadership;
    private final Supplier<List<Long>> members;
    private final PeerCalls peers;
    private final ReadIndex readIndex;
    private final Proposer proposer;
    private CompletableFuture<?> attempt = CompletableFuture.completedFuture(null);

    /// The highest format that the state was seen to have. A format never goes down.
    private long reached = StateFormat.FIRST;

    /// @param allowed the highest format that this member agrees to
    /// @param hasLargeValues whether this member has applied a put that would gain from format 2
    /// @param isTimeAhead whether the time of the state has to be set back
    /// @param inUse the format of the state
    public record Formats(
            int allowed,
            BooleanSupplier hasLargeValues,
            BooleanSupplier isTimeAhead,
            LongSupplier inUse) {}

    /// @param members the ids of all members, with learners and this one
    /// @param proposer proposes for the member itself, not for a client
    public FormatUpgrade(
            Formats formats,
            LeaderView leadership,
            Supplier<List<Long>> members,
            PeerCalls peers,
            ReadIndex readIndex,
            Proposer proposer) {
        this.formats = formats;
        this.leadership = leadership;
        this.members = members;
        this.peers = peers;
        this.readIndex = readIndex;
        this.proposer = proposer;
        peers.serve(
                HIGHEST_FORMAT,
                _ -> CompletableFuture.completedFuture(new byte[] {(byte) formats.allowed}));
    }

    public synchronized void run() {
        long inUse = formats.inUse.getAsLong();
        if (inUse > reached) {
            reached = inUse;
            LOG.info("the state has format {}", inUse);
        }
        if (leadership.isLeader()) {
            begin();
        }
    }

    private void begin() {
        if (attempt.isDone() && useful(formats.allowed) > formats.inUse.getAsLong()) {
            // A new leader may not have applied the addition of a member yet.
            attempt = readIndex.await().thenCompose(_ -> raise(members.get()));
        }
    }

    /// Completes when a member that is alone has raised the format, or has failed to, so that the
    /// first write of a client gets a stamp. With other members it completes at once.
    public synchronized CompletableFuture<?> beforeClients() {
        if (members.get().size() != 1) {
            run();
            return CompletableFuture.completedFuture(null);
        }
        begin();
        return attempt.handle((_, _) -> null);
    }

    /// Raises the format to `wanted` if all members agree to it. Any member may call this.
    public CompletableFuture<?> raiseTo(int wanted) {
        List<Long> asked = members.get();
        return agreed(formats.allowed, asked)
                .thenCompose(format ->
                        format >= wanted
                                ? proposer.propose(new RaiseFormat(wanted, asked))
                                : CompletableFuture.completedFuture(null));
    }

    private CompletableFuture<Result> raise(List<Long> asked) {
        return agreed(formats.allowed, asked)
                .thenApply(this::useful)
                .thenCompose(format ->
                        format > formats.inUse.getAsLong()
                                ? proposer.propose(new RaiseFormat(format, asked))
                                : CompletableFuture.completedFuture(null));
    }

    /// Format 2 alone waits for a large value, so that a cluster without any can go back to a
    /// release of format 1. Format 4 waits for a wrong clock, for the same reason. Later formats
    /// are raised by those who need them.
    private long useful(long agreed) {
        if (agreed >= StateFormat.TIME_LIMITS) {
            return formats.isTimeAhead.getAsBoolean()
                    ? StateFormat.TIME_LIMITS
                    : StateFormat.STAMPS;
        }
        boolean idle =
                agreed == StateFormat.SEPARATE_VALUES && !formats.hasLargeValues.getAsBoolean();
        return idle ? StateFormat.FIRST : agreed;
    }

    /// The highest format up to `wanted` that all agree to. Fails if one does not answer.
    private CompletableFuture<Long> agreed(long wanted, List<Long> asked) {
        CompletableFuture<Long> lowest = CompletableFuture.completedFuture(wanted);
        for (long member : asked) {
            if (member != leadership.self()) {
                lowest =
                        lowest.thenCombine(
                                peers.call(member, HIGHEST_FORMAT, new byte[0], TIMEOUT),
                                (format, answer) -> Math.min(format, answer[0]));
            }
        }
        return lowest;
    }
}
