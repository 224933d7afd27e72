package io.leme.bench.verify;

import io.leme.bench.verify.ActiveFaults.ActiveFault;
import io.leme.machinery.clock.WaitLimit;
import io.leme.testbed.fault.NamedFault;
import io.leme.testbed.load.Polling;
import io.leme.testbed.load.Polling.Condition;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/// Begins and ends faults at random, up to three at a time. After many steps it waits until the
/// system and each unaffected server have served, if that is due. So faults last long enough to
/// show what is stuck, and the next fault does not free it unseen.
///
/// Kinds are drawn without replacement, so that a short run has many. It ends at the first
/// violation.
public final class FaultSchedule {
    private static final int MAX_OVERLAPPING = 3;
    private static final double SHARE_OF_BEGINNINGS_THAT_WAIT = 0.7;
    private static final double SHARE_OF_ENDS_THAT_WAIT = 0.25;
    private static final int MAX_PAUSE_MILLIS = 400;

    /// A fault sometimes outlasts the timeouts of elections and leases, also without a quorum.
    private static final int LONG_PAUSE_MILLIS = 2500;

    private static final double SHARE_OF_LONG_PAUSES = 0.04;

    /// After so long without service no fault begins, so that a slow machine does not spend the
    /// round on starts.
    private static final Duration LONGEST_OUTAGE = Duration.ofSeconds(3);

    /// A change of members needs a quorum several times, and starts a member.
    private static final int BOUNDS_FOR_BACKGROUND_WORK = 3;

    private final List<NamedFault> types;
    private final SystemUnderFaults system;
    private final RoundContext round;
    private final RandomGenerator random;
    private final ActiveFaults active;
    private final List<NamedFault> deck = new ArrayList<>();
    private final Set<NamedFault> begun = new HashSet<>();

    /// What the schedule has to know of the servers and their clients.
    public interface SystemUnderFaults {
        /// Whether the present faults leave enough of the system to serve.
        boolean isDue();

        /// Whether clients were served a write and a consistent read that they sent after this
        /// time.
        boolean servedSince(long nanos);

        /// Names a server that no fault affects, and that does not answer a consistent read.
        default Optional<String> stuckServer() {
            return Optional.empty();
        }
    }

    public FaultSchedule(List<NamedFault> types, SystemUnderFaults system, RoundContext round) {
        this.types = List.copyOf(types);
        this.system = system;
        this.round = round;
        this.random = round.plan().newRandom();
        this.active = new ActiveFaults(round);
    }

    /// Returns when all faults have ended, and the system has served again.
    ///
    /// @param everyKind whether to continue after the duration until each kind has occurred
    public void run(Duration duration, boolean everyKind) throws IOException, InterruptedException {
        var end = new WaitLimit(duration);
        try {
            awaitService();
            while (round.supervise()
                    && (!end.isOver() || (everyKind && !begun.containsAll(types)))) {
                step();
            }
            awaitBackgroundWork(active::endDue);
        } finally {
            for (ActiveFault each : active.all().reversed()) {
                active.end(each);
            }
        }
        awaitService();
    }

    /// Each step draws the same numbers, so that the timing of one does not change the next.
    private void step() throws IOException, InterruptedException {
        var draws = new SplittableRandom(random.nextLong());
        boolean outage = !system.servedSince(System.nanoTime() - LONGEST_OUTAGE.toNanos());
        boolean begins = draws.nextInt(MAX_OVERLAPPING) >= active.all().size() && !outage;
        double waiting = begins ? SHARE_OF_BEGINNINGS_THAT_WAIT : SHARE_OF_ENDS_THAT_WAIT;
        boolean waits = draws.nextDouble() < waiting;
        boolean longPause = draws.nextDouble() < SHARE_OF_LONG_PAUSES;
        int pauseMillis = longPause ? LONG_PAUSE_MILLIS : draws.nextInt(MAX_PAUSE_MILLIS);
        List<ActiveFault> endable = active.endable();
        if (begins) {
            beginNext(draws);
        } else if (!endable.isEmpty()) {
            active.end(RoundContext.any(endable, draws));
        } else if (outage) {
            long from = System.nanoTime();
            awaitService();
            awaitBackgroundWork(() -> system.servedSince(from) || !active.endable().isEmpty());
        }
        var pause = new WaitLimit(Duration.ofMillis(pauseMillis));
        if (round.supervise() && (waits || active.all().isEmpty())) {
            awaitService();
        }
        Thread.sleep(pause.left());
    }

    /// A kind without a target stays in the deck, until none of the deck has one.
    private void beginNext(RandomGenerator draws) throws IOException, InterruptedException {
        for (int i = 0; i < deck.size(); i++) {
            if (active.begin(deck.get(i), Duration.ZERO, draws).isPresent()) {
                begun.add(deck.remove(i));
                return;
            }
        }
        deck.clear();
        deck.addAll(types);
        Collections.shuffle(deck, draws);
    }

    private void awaitBackgroundWork(Condition<IOException> done)
            throws IOException, InterruptedException {
        Duration longest = round.plan().bound().multipliedBy(BOUNDS_FOR_BACKGROUND_WORK);
        if (round.timesOut(longest, Polling.NORMAL, done)) {
            report("not finished", longest);
        }
    }

    private void awaitService() throws IOException, InterruptedException {
        long from = System.nanoTime();
        Duration bound = round.plan().bound();
        if (round.timesOut(() -> !system.isDue() || system.servedSince(from))) {
            report("no write or no consistent read succeeded", bound);
        }
        round.addRecovery(System.nanoTime() - from);
        if (round.timesOut(() -> !system.isDue() || system.stuckServer().isEmpty())) {
            String stuck = system.stuckServer().orElse("a server");
            report(stuck + " has no fault and has not served", bound);
        }
    }

    private void report(String problem, Duration waited) {
        String text = "%s for %d s, under the faults %s";
        round.addViolation(Guarantee.LIVENESS, text, problem, waited.toSeconds(), active.all());
    }
}
