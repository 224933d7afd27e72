package io.leme.store.ratis.append;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.leme.store.base.Ticker;
import io.leme.store.consensus.EntryLog;
import io.leme.store.consensus.EntryLog.Outcome;
import io.leme.store.consensus.ReadIndex;
import io.leme.store.consensus.groupcommit.LeaderGroupCommit;
import io.leme.store.error.StoreErrorException;
import io.leme.store.ratis.config.RatisSettings;
import io.leme.store.ratis.leadership.RatisLeadership;
import io.leme.store.ratis.peer.PeerChannels;
import io.leme.store.ratis.peer.PeerReply;
import io.leme.store.ratis.peer.PeerUnreachableException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// Submits an entry to the log of the leader, wherever that is.
///
/// While the entry is certainly in no log (no leader is known, it was not reached, or it refused),
/// the submission is repeated every [#RETRY] for up to [#TIMEOUT]. When that is not certain it is
/// never repeated.
///
/// Holds no entry longer than [#TIMEOUT] plus one call; their number is bounded by the callers.
public final class RatisLog implements EntryLog {
    /// Kind of the peer call that forwards an entry.
    public static final byte FORWARD = 1;

    /// Room for what Ratis adds to an entry.
    private static final int OVERHEAD_BYTES = 1024;

    /// Envelopes are joined up to this size.
    public static final int USUAL_ENVELOPE_BYTES = RatisSettings.USUAL_ENTRY_BYTES - OVERHEAD_BYTES;

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration RETRY = Duration.ofMillis(20);
    private static final Duration FORWARD_TIMEOUT = Duration.ofSeconds(7);

    private final RatisLeadership leadership;
    private final LeaderGroupCommit local;
    private final PeerChannels channels;
    private final LargeEntryCheck large;
    private final ScheduledExecutorService retries;
    private final Ticker ticker;
    private final NetworkDelay network;
    private final ReadIndex reads;

    /// The parts that bring an entry to the leader's log.
    public record Transport(
            LeaderGroupCommit local,
            PeerChannels channels,
            LargeEntryCheck large,
            NetworkDelay network) {}

    public RatisLog(
            RatisLeadership leadership,
            Transport transport,
            ReadIndex reads,
            ScheduledExecutorService retries,
            Ticker ticker) {
        this.leadership = leadership;
        this.local = transport.local();
        this.channels = transport.channels();
        this.large = transport.large();
        this.network = transport.network();
        this.reads = reads;
        this.retries = retries;
        this.ticker = ticker;
    }

    @Override
    public long roundTripNanos() {
        return network.nanos();
    }

    @Override
    public CompletableFuture<Void> caughtUp() {
        return reads.await();
    }

    @Override
    public int maxEntryBytes() {
        return large.maxEntryBytes() - OVERHEAD_BYTES;
    }

    @Override
    public CompletableFuture<Outcome> submit(byte[] entry) {
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();

        if (entry.length > maxEntryBytes()) {
            outcome.complete(
                    new Outcome.NotAppended("an entry of " + entry.length + " bytes is too large"));
            return outcome;
        }
        attempt(entry, ticker.nanos() + TIMEOUT.toNanos(), outcome);
        return outcome;
    }

    /// Appends an entry that another member has forwarded, or refuses it if this member doesn't
    /// lead.
    public CompletableFuture<byte[]> forwarded(ByteBuffer entry) {
        CompletableFuture<Outcome> outcome =
                leadership.isLeader()
                                && entry.remaining()
                                        <= RatisSettings.MAX_ENTRY_BYTES - OVERHEAD_BYTES
                        ? local.append(entry)
                        : CompletableFuture.completedFuture(new Outcome.NotAppended("not leader"));
        return outcome.thenApply(OutcomeCodec::encode);
    }

    private void attempt(byte[] entry, long untilNanos, CompletableFuture<Outcome> outcome) {
        var _ =
                (entry.length <= USUAL_ENVELOPE_BYTES ? submitOnce(entry) : submitLarge(entry))
                        .exceptionally(failure -> new Outcome.Unknown(failure.toString()))
                        .thenAccept(result -> {
                            if (!mayRetry(result, untilNanos)
                                    || !retry(() -> attempt(entry, untilNanos, outcome))) {
                                outcome.complete(result);
                            }
                        });
    }

    private boolean mayRetry(Outcome result, long untilNanos) {
        return result instanceof Outcome.NotAppended && ticker.nanos() - untilNanos < 0;
    }

    /// @return false when this member is closing
    private boolean retry(Runnable attempt) {
        try {
            var _ = retries.schedule(attempt, RETRY.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }

    /// Continues on the timer, because the answers come on event loops.
    private CompletableFuture<Outcome> submitLarge(byte[] entry) {
        return large.passes()
                .thenComposeAsync(
                        passes ->
                                passes
                                        ? submitOnce(entry)
                                        : CompletableFuture.completedFuture(
                                                new Outcome.NotAppended("a member is too old")),
                        retries);
    }

    private CompletableFuture<Outcome> submitOnce(byte[] entry) {
        if (leadership.isLeader()) {
            return local.append(ByteBuffer.wrap(entry));
        }
        OptionalLong leader = leadership.leader();
        if (leader.isEmpty() || leader.getAsLong() == leadership.self()) {
            return CompletableFuture.completedFuture(new Outcome.NotAppended("no leader"));
        }
        channels.demand().waiting();
        return channels.call(leader.getAsLong(), FORWARD, entry, FORWARD_TIMEOUT)
                .thenApply(reply -> OutcomeCodec.decode(PeerReply.unwrap(reply)))
                .exceptionally(RatisLog::withoutReply);
    }

    private static Outcome withoutReply(Throwable failure) {
        Throwable cause = StoreErrorException.causeOf(failure);
        return cause instanceof PeerUnreachableException unreachable
                        && !unreachable.mayHaveArrived()
                ? new Outcome.NotAppended("leader not reached")
                : new Outcome.Unknown(String.valueOf(cause));
    }

    /// Encodes the [Outcome] of a forwarded entry for the member that has forwarded it: one byte
    /// for its kind, then the reason.
    static final class OutcomeCodec {
        private OutcomeCodec() {}

        static byte[] encode(Outcome outcome) {
            return switch (outcome) {
                case Outcome.Committed() -> frame('c', "");
                case Outcome.NotAppended(String why) -> frame('n', why);
                case Outcome.Unknown(String why) -> frame('u', why);
            };
        }

        static Outcome decode(byte[] frame) {
            if (frame.length == 0) {
                return new Outcome.Unknown("an empty response from the leader");
            }
            String why = new String(frame, 1, frame.length - 1, UTF_8);
            return switch (frame[0]) {
                case 'c' -> new Outcome.Committed();
                case 'n' -> new Outcome.NotAppended(why);
                default -> new Outcome.Unknown(why);
            };
        }

        private static byte[] frame(char kind, String why) {
            return (kind + why).getBytes(UTF_8);
        }
    }
}
