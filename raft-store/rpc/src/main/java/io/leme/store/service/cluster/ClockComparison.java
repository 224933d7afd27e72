package io.leme.store.service.cluster;

import io.leme.store.consensus.LeaderView;
import io.leme.store.consensus.PeerCalls;
import io.leme.store.service.cluster.RevisionClock.Confirmed;
import io.leme.store.service.cluster.RevisionClock.Reading;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Compares the [RevisionClock] with the clocks of the voters: at the start, after a jump, and
/// every ten seconds. The cluster's time is the latest one that the clocks of a majority have
/// reached. So a minority cannot move it forward.
///
/// [#run] has to be called once a second, and when a leader is elected, by one thread.
public final class ClockComparison {
    private static final Logger LOG = LoggerFactory.getLogger(ClockComparison.class);

    /// The request is empty; the answer is the wall clock in milliseconds, 8 bytes.
    static final byte CLOCK = 33;

    private static final Duration PERIOD = Duration.ofSeconds(10);
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /// A state whose time is further in the future is reported.
    static final long MAX_LAG_MILLIS = 10_000;

    private final RevisionClock clock;
    private final LeaderView leadership;
    private final Supplier<List<Long>> voters;
    private final PeerCalls peers;
    private @Nullable Round round;
    private boolean reportedOffset;
    private boolean reportedLag;

    /// @param voters the ids of the members that are not learners
    public ClockComparison(
            RevisionClock clock,
            LeaderView leadership,
            Supplier<List<Long>> voters,
            PeerCalls peers) {
        this.clock = clock;
        this.leadership = leadership;
        this.voters = voters;
        this.peers = peers;
        peers.serve(
                CLOCK,
                _ ->
                        CompletableFuture.completedFuture(
                                PeerCalls.payload(clock.read().wallMillis())));
    }

    public void run() {
        List<Long> all = voters.get();
        List<Long> others = all.stream().filter(id -> id != leadership.self()).toList();
        Reading now = clock.read();
        if (!others.isEmpty()) {
            if (isDue(now)) {
                Round next = new Round(now, others.size());
                round = next;
                others.forEach(next::ask);
            }
        } else if (!all.isEmpty()) {
            clock.confirm(new Confirmed(now, 0), true);
        }
        report();
    }

    private boolean isDue(Reading now) {
        Confirmed last = clock.confirmed();
        return last == null
                || round == null
                || now.hasJumpedSince(last.reading())
                || now.nanos() - round.start.nanos() >= PERIOD.toNanos();
    }

    private void report() {
        Confirmed last = clock.confirmed();
        long offset = last == null ? 0 : last.offsetMillis();
        if (offset != 0 && !reportedOffset) {
            LOG.warn(
                    "the clock of this member is {} ms {} those of the cluster;"
                            + " revisions get the cluster's time",
                    Math.abs(offset),
                    offset < 0 ? "ahead of" : "behind");
        } else if (offset == 0 && reportedOffset) {
            LOG.info("the clock of this member agrees with those of the cluster again");
        }
        reportedOffset = offset != 0;
        long stateMillis = clock.stateMillis();
        boolean lags = stateMillis - clock.millis() > MAX_LAG_MILLIS;
        if (lags && !reportedLag) {
            LOG.warn(
                    "the state has the time {}, which is in the future;"
                            + " new revisions get that time until it is reached or set back",
                    Instant.ofEpochMilli(stateMillis));
        }
        reportedLag = lags;
    }

    /// One request to each other voter. Replies arrive on any thread.
    private final class Round {
        private final Reading start;
        private final int asked;

        /// The offset of each clock from this member's, which is the first element.
        private final List<Long> offsets = new ArrayList<>(List.of(0L));

        private int ended;

        Round(Reading start, int asked) {
            this.start = start;
            this.asked = asked;
        }

        void ask(long member) {
            var _ =
                    peers.call(member, CLOCK, new byte[0], TIMEOUT)
                            .thenApply(this::offset)
                            .whenComplete((offset, _) -> ended(offset));
        }

        /// The other clock was read between the start and now. Takes the moment at which it agrees
        /// best, so that latency does not count as an offset.
        private long offset(byte[] answer) {
            long theirs = ByteBuffer.wrap(answer).getLong();
            return theirs
                    - Math.clamp(
                            theirs, start.wallMillis(), start.expectedAt(clock.read().nanos()));
        }

        private synchronized void ended(@Nullable Long offset) {
            ended++;
            if (offset != null) {
                offsets.add(offset);
            }
            if (isDecided()) {
                clock.confirm(new Confirmed(start, offsetOfMajority()), false);
            }
        }

        /// A member whose voters have not all started may lead without the answers of a majority,
        /// and must not go without a time.
        private boolean isDecided() {
            Confirmed last = clock.confirmed();
            if (last != null && last.reading().nanos() - start.nanos() > 0) {
                return false;
            }
            return offsets.size() >= majority()
                    || (ended == asked && last == null && leadership.isLeader());
        }

        private long offsetOfMajority() {
            List<Long> latestFirst = offsets.stream().sorted(Comparator.reverseOrder()).toList();
            long offset = latestFirst.get(Math.min(majority(), offsets.size()) - 1);
            return Math.abs(offset) > RevisionClock.TOLERANCE_MILLIS ? offset : 0;
        }

        private int majority() {
            return (asked + 1) / 2 + 1;
        }
    }
}
