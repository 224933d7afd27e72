package io.leme.store.service.cluster;

import io.leme.store.command.RaiseFormat;
import io.leme.store.consensus.Leadership;
import io.leme.store.consensus.PeerCalls;
import io.leme.store.consensus.Proposer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Raises the format of the state when the cluster has a use for a later one, and every member
/// agrees to it. The leader asks them; one that does not answer counts as not agreeing, like a
/// member of a release that does not know the question.
///
/// [#run] has to be called once a second by one thread.
public final class FormatUpgrade {
    private static final Logger LOG = LoggerFactory.getLogger(FormatUpgrade.class);

    /// The request is empty; the answer is one octet, the highest format that the member agrees to.
    private static final byte HIGHEST_FORMAT = 24;

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final Formats formats;
    private final Leadership leadership;
    private final Supplier<List<Long>> members;
    private final PeerCalls peers;
    private final Proposer proposer;
    private CompletableFuture<?> attempt = CompletableFuture.completedFuture(null);

    /// The highest format that the state was seen to have. A format never goes down.
    private long reached;

    /// @param allowed the highest format that this member agrees to
    /// @param useful the format that the writes which this member has applied would gain from
    /// @param inUse the format of the state
    public record Formats(int allowed, LongSupplier useful, LongSupplier inUse) {}

    /// @param members the ids of all members, with learners and this one
    /// @param proposer proposes for the member itself, not for a client
    public FormatUpgrade(
            Formats formats,
            Leadership leadership,
            Supplier<List<Long>> members,
            PeerCalls peers,
            Proposer proposer) {
        this.formats = formats;
        this.leadership = leadership;
        this.members = members;
        this.peers = peers;
        this.proposer = proposer;
        peers.serve(
                HIGHEST_FORMAT,
                _ -> CompletableFuture.completedFuture(new byte[] {(byte) formats.allowed}));
    }

    public void run() {
        long wanted = Math.min(formats.allowed, formats.useful.getAsLong());
        if (wanted <= reached) {
            return;
        }
        long inUse = formats.inUse.getAsLong();
        if (inUse > reached) {
            reached = inUse;
            LOG.info("the state has format {}", inUse);
        }
        if (wanted > inUse && leadership.isLeader() && attempt.isDone()) {
            List<Long> asked = members.get();
            attempt =
                    agreed(wanted, asked)
                            .thenCompose(format ->
                                    format > inUse
                                            ? proposer.propose(new RaiseFormat(format, asked))
                                            : CompletableFuture.completedFuture(null));
        }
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
