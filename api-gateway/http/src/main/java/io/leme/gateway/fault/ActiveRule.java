package io.leme.gateway.fault;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.storage.WatchSignal;
import io.leme.machinery.meta.NamespacedName;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/// An active FaultRule: decides which targets get a fault, and logs the injected faults.
///
/// Threads: any, event loops too; the lock is never held for long.
final class ActiveRule {
    /// Beyond this many, the least recently seen target is forgotten, and counts from 1 again.
    private static final int MAX_TALLIES = 20_000;

    private static final int MAX_LINES = 200;
    private static final int MAX_LINE_CHARS = 500;
    private static final Pattern NOT_PLAIN = Pattern.compile("[\\p{Cntrl}\"\\\\]");

    private final String name;
    private final FaultSpec spec;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final LinkedHashMap<Long, Tally> tallies = new LinkedHashMap<>(16, 0.75f, true);
    private final Deque<String> lines = new ArrayDeque<>();
    private final Map<NamespacedName, Runnable> undos = new HashMap<>();
    private long injected;

    private static final class Tally {
        private long seen;
        private int faultsInARow;
    }

    ActiveRule(String name, FaultSpec spec) {
        this.name = name;
        this.spec = spec;
    }

    String name() {
        return name;
    }

    FaultSelector selector() {
        return spec.match();
    }

    boolean isChaos() {
        return spec.fault() == FaultType.CHAOS;
    }

    /// Counts a target, and picks its fault if it gets one.
    ///
    /// @param possible the faults that this step of the target can have. Its first one tells the
    ///   step from the others, which are counted and decided separately.
    Optional<InjectedFault> pick(FaultTarget target, List<FaultType> possible) {
        boolean concerned = isChaos() || possible.contains(spec.fault());
        return concerned && spec.match().selects(target)
                ? draw(target, possible)
                : Optional.empty();
    }

    private synchronized Optional<InjectedFault> draw(
            FaultTarget target, List<FaultType> possible) {
        String step = possible.getFirst().text() + " ";
        Tally tally = tally(step + target.identity());
        long ordinal = ++tally.seen;
        var random =
                new SplittableRandom(
                        hash(spec.seed() + " " + ordinal + " " + step + target.repeatablePart()));
        double chance = random.nextDouble();
        if (!isChaos()) {
            return chance < spec.probability()
                    ? Optional.of(
                            new InjectedFault(this, spec.fault(), spec.duration(), target, ordinal))
                    : Optional.empty();
        }
        Optional<ChaosMix.Share> share =
                tally.faultsInARow < ChaosMix.MAX_IN_A_ROW
                        ? shareAt(chance, target, possible)
                        : Optional.empty();
        tally.faultsInARow = share.isPresent() ? tally.faultsInARow + 1 : 0;
        return share.map(each -> {
            long longest = each.longest().toMillis();
            Duration duration = Duration.ofMillis(random.nextLong(longest / 10, longest + 1));
            return new InjectedFault(this, each.fault(), duration, target, ordinal);
        });
    }

    private Optional<ChaosMix.Share> shareAt(
            double chance, FaultTarget target, List<FaultType> possible) {
        double reached = 0;
        for (FaultType type : possible) {
            ChaosMix.Share share = ChaosMix.share(type, target);
            reached += share.probability() * spec.probability();
            if (chance < reached) {
                Tally used = tally(share + target.user().name() + " " + target.resource());
                return ++used.seen <= share.limit() ? Optional.of(share) : Optional.empty();
            }
        }
        return Optional.empty();
    }

    private Tally tally(String key) {
        Tally tally = tallies.computeIfAbsent(hash(key), _ -> new Tally());
        if (tallies.size() > MAX_TALLIES) {
            tallies.pollFirstEntry();
        }
        return tally;
    }

    private static long hash(String text) {
        UUID digest = UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8));
        return digest.getMostSignificantBits() ^ digest.getLeastSignificantBits();
    }

    /// @return false if the rule injects no more faults
    synchronized boolean record(String fault) {
        if (isStopped() || injected >= spec.count()) {
            return false;
        }
        String line = ++injected + ". " + NOT_PLAIN.matcher(fault).replaceAll("?");
        lines.add(line.substring(0, Math.min(line.length(), MAX_LINE_CHARS)));
        if (lines.size() > MAX_LINES) {
            lines.remove();
        }
        return true;
    }

    synchronized ObjectNode status() {
        ObjectNode status = JsonNodeFactory.instance.objectNode().put("injected", injected);
        lines.forEach(status.putArray("faults")::add);
        return status;
    }

    /// Waits for the time, or until the rule is deleted.
    void sleep(long nanos) throws InterruptedException {
        boolean _ = stopped.await(nanos, TimeUnit.NANOSECONDS);
    }

    boolean isStopped() {
        return stopped.getCount() == 0;
    }

    /// Reverts a change of an object when the rule is deleted, or at once if it is.
    void undoAtStop(NamespacedName object, Runnable undo) {
        synchronized (this) {
            if (!isStopped()) {
                undos.put(object, undo);
                return;
            }
        }
        undo.run();
    }

    void stop() {
        List<Runnable> due;
        synchronized (this) {
            stopped.countDown();
            due = List.copyOf(undos.values());
        }
        due.forEach(Runnable::run);
    }

    /// The faults of `Chaos`: only those that a client of Kubernetes has to expect, in amounts
    /// under which a correct one reaches its goal within seconds.
    static final class ChaosMix {
        /// Of equal targets, no more than these get a fault in a row, so that retries get through.
        static final int MAX_IN_A_ROW = 2;

        private static final int UNLIMITED = Integer.MAX_VALUE;

        /// The part of a fault in the mix.
        ///
        /// @param longest the duration is up to this
        /// @param limit most faults of this share for one user and resource. An informer waits
        ///   twice as long after each watch that has failed.
        record Share(FaultType fault, double probability, Duration longest, int limit) {}

        private ChaosMix() {}

        static Share share(FaultType fault, FaultTarget target) {
            boolean deletion = target.event().equals(Optional.of(WatchSignal.ChangeType.DELETED));
            return switch (fault) {
                case CONFLICT -> of(fault, 0.12, 0, UNLIMITED);
                case TOO_MANY_REQUESTS -> of(fault, 0.02, 1000, UNLIMITED);
                case INTERNAL_ERROR -> of(fault, 0.04, 0, UNLIMITED);
                case DELAY -> of(fault, 0.10, 100, UNLIMITED);
                case TIMEOUT_AFTER_WRITE ->
                        of(fault, target.verb().equals("create") ? 0.15 : 0.06, 0, UNLIMITED);
                case STALE_READ -> of(fault, 0.40, 0, UNLIMITED);
                case WATCH_LAG -> of(fault, 0.15, 200, UNLIMITED);
                case WATCH_BREAK -> of(fault, 0.04, 0, 3);
                case WATCH_EXPIRED -> deletion ? of(fault, 0.25, 200, 2) : of(fault, 0.02, 200, 1);
                // A correct client ends when it has lost its lease, and so would not reach its
                // goal.
                case LOST_LEASE, CHAOS -> of(fault, 0, 0, 0);
            };
        }

        private static Share of(FaultType fault, double probability, int longestMillis, int limit) {
            return new Share(fault, probability, Duration.ofMillis(longestMillis), limit);
        }
    }
}
