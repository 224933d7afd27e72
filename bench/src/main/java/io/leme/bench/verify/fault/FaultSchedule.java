package io.leme.bench.verify.fault;

import io.leme.bench.verify.FaultSpan;
import io.leme.bench.verify.RoundRecorder;
import io.leme.testbed.fault.Fault;
import io.leme.testbed.fault.FaultType;
import io.leme.testbed.load.Polling;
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

    private final List<FaultType> types;
    private final SystemUnderFaults system;
    private final Duration bound;
    private final RandomGenerator random;
    private final List<FaultType> deck = new ArrayList<>();
    private final List<ActiveFault> active = new ArrayList<>();
    private final Set<String> begunKinds = new HashSet<>();
    private final RoundRecorder recorder;
    private boolean violated;

    private record ActiveFault(String kind, Fault fault, long fromNanos) {
        boolean canEnd() {
            return fault.canEnd().getAsBoolean();
        }

        @Override
        public String toString() {
            return kind + " of " + fault.target();
        }
    }

    /// @param bound within which service is due
    public FaultSchedule(
            List<FaultType> types,
            SystemUnderFaults system,
            Duration bound,
            RandomGenerator random,
            RoundRecorder recorder) {
        this.recorder = recorder;
        this.types = List.copyOf(types);
        this.system = system;
        this.bound = bound;
        this.random = random;
    }

    /// Returns when all faults have ended, and the system has served again.
    ///
    /// @param everyKind whether to continue after the duration until each kind has occurred
    /// @return false if the system has stopped serving, or a server has exited
    public boolean run(Duration duration, boolean everyKind)
            throws IOException, InterruptedException {
        var requiredKinds = types.stream().filter(_ -> everyKind).map(FaultType::name).toList();
        long deadline = System.nanoTime() + duration.toNanos();
        try {
            awaitService();
            while (!violated
                    && (System.nanoTime() - deadline < 0
                            || !begunKinds.containsAll(requiredKinds))) {
                step();
            }
            endGracefully();
        } finally {
            while (!active.isEmpty()) {
                end(active.getLast());
            }
        }
        awaitService();
        return !violated;
    }

    /// Each step draws the same numbers, so that the timing of one does not change the next.
    private void step() throws IOException, InterruptedException {
        var draws = new SplittableRandom(random.nextLong());
        boolean outage = !system.servedSince(System.nanoTime() - LONGEST_OUTAGE.toNanos());
        boolean begins = draws.nextInt(MAX_OVERLAPPING) >= active.size() && !outage;
        boolean waits =
                draws.nextDouble()
                        < (begins ? SHARE_OF_BEGINNINGS_THAT_WAIT : SHARE_OF_ENDS_THAT_WAIT);
        boolean longPause = draws.nextDouble() < SHARE_OF_LONG_PAUSES;
        int pauseMillis = longPause ? LONG_PAUSE_MILLIS : draws.nextInt(MAX_PAUSE_MILLIS);
        List<ActiveFault> endable = active.stream().filter(ActiveFault::canEnd).toList();
        if (begins) {
            beginNext(draws);
        } else if (!endable.isEmpty()) {
            end(endable.get(draws.nextInt(endable.size())));
        } else if (outage) {
            awaitEndOfOutage();
        }
        long changed = System.nanoTime();
        if (isWithoutExit() && (waits || active.isEmpty())) {
            awaitService();
        }
        Thread.sleep(Duration.ofMillis(pauseMillis).minusNanos(System.nanoTime() - changed));
    }

    /// A kind without a target stays in the deck, until none of the deck has one.
    private void beginNext(RandomGenerator draws) throws IOException, InterruptedException {
        for (int i = 0; i < deck.size(); i++) {
            long from = System.nanoTime();
            Optional<Fault> fault = deck.get(i).injector().begin(draws);
            if (fault.isPresent()) {
                begunKinds.add(deck.get(i).name());
                active.add(new ActiveFault(deck.remove(i).name(), fault.get(), from));
                return;
            }
        }
        deck.clear();
        deck.addAll(types);
        Collections.shuffle(deck, draws);
    }

    private void end(ActiveFault fault) throws IOException, InterruptedException {
        active.remove(fault);
        fault.fault().remedy().run();
        recorder.add(
                new FaultSpan(
                        fault.kind(),
                        fault.fault().target(),
                        fault.fromNanos(),
                        System.nanoTime()));
    }

    private void endGracefully() throws IOException, InterruptedException {
        Polling.Condition<IOException> allEnded =
                () -> {
                    for (ActiveFault fault : List.copyOf(active)) {
                        if (fault.canEnd()) {
                            end(fault);
                        }
                    }
                    return active.isEmpty() || !isWithoutExit();
                };
        awaitBackgroundWork(allEnded);
    }

    /// No fault can be ended yet.
    private void awaitEndOfOutage() throws IOException, InterruptedException {
        long from = System.nanoTime();
        Polling.Condition<IOException> over =
                () ->
                        !isWithoutExit()
                                || system.servedSince(from)
                                || active.stream().anyMatch(ActiveFault::canEnd);
        awaitService();
        awaitBackgroundWork(over);
    }

    private void awaitBackgroundWork(Polling.Condition<IOException> done)
            throws IOException, InterruptedException {
        Duration longest = bound.multipliedBy(BOUNDS_FOR_BACKGROUND_WORK);
        if (!violated && !Polling.until(longest, done)) {
            addViolation("liveness", "not finished after " + longest.toSeconds() + " s: " + active);
        }
    }

    private void awaitService() throws IOException, InterruptedException {
        long from = System.nanoTime();
        Polling.Condition<IOException> over =
                () -> !isWithoutExit() || !system.isDue() || system.servedSince(from);
        if (!Polling.until(bound, over)) {
            addViolation(
                    "liveness",
                    "no write or no consistent read succeeded for %d s, under the faults %s"
                            .formatted(bound.toSeconds(), active));
        }
        recorder.addRecovery(System.nanoTime() - from);
        awaitEachServer();
    }

    private void awaitEachServer() throws IOException, InterruptedException {
        Polling.Condition<IOException> over =
                () -> !isWithoutExit() || !system.isDue() || system.stuckServer().isEmpty();
        if (!Polling.until(bound, over)) {
            addViolation(
                    "liveness",
                    "%s has no fault and has not served for %d s, under the faults %s"
                            .formatted(
                                    system.stuckServer().orElse("a server"),
                                    bound.toSeconds(),
                                    active));
        }
    }

    /// False after any violation.
    private boolean isWithoutExit() throws IOException {
        if (!violated) {
            system.unexpectedExit().ifPresent(exit -> addViolation("crash", exit));
        }
        return !violated;
    }

    private void addViolation(String check, String text) {
        violated = true;
        recorder.addViolation(check, text);
    }
}
