package io.leme.store.follow;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/// What all parts of a [FollowStory] share: chance, time, and the record of what has happened.
final class Plot {
    /// Whether the record also has each call to the source and each log entry.
    static final boolean TRACED = Boolean.getBoolean("leme.follow.trace");

    final RandomGenerator random;
    final SeededScheduler scheduler;
    final List<String> lines = new ArrayList<>();
    final Set<Enum<?>> seen = new HashSet<>();

    /// The time of the latest fault, repair or command.
    long disturbedMillis;

    /// The first rule that was broken, or null.
    String broken;

    boolean over;

    private final List<Predicate<Step>> traps = new ArrayList<>();

    /// The steps of the protocol at which a fault may strike.
    enum Step {
        ANY_CALL,
        ANY_ENTRY,
        BEFORE_WATCH,
        BEFORE_HASH,
        BEFORE_SNAPSHOT,
        AFTER_SNAPSHOT,
        AFTER_DISCARD,
        AFTER_PLAN,
        AFTER_PROMOTING,
        BEFORE_FENCE,
        AFTER_FENCE,
        BEFORE_UNFENCE,
        AFTER_PROMOTED
    }

    Plot(long seed) {
        random = new SplittableRandom(seed);
        scheduler = new SeededScheduler(random);
    }

    long millis() {
        return scheduler.millis();
    }

    boolean oneIn(int count) {
        return random.nextInt(count) == 0;
    }

    <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    void tell(String line) {
        if (!over) {
            lines.add(millis() + " ms: " + line);
        }
    }

    void disturb(String line) {
        disturbedMillis = millis();
        tell(line);
    }

    void require(boolean holds, String otherwise) {
        if (!holds && !over) {
            tell("BROKEN: " + otherwise);
            broken = otherwise;
            end();
        }
    }

    /// Ends the story from a task of its own, because the standby would catch an exception.
    void end() {
        if (!over) {
            over = true;
            scheduler.after(
                    0,
                    () -> {
                        throw new Ended();
                    });
        }
    }

    static final class Ended extends RuntimeException {}

    /// Runs `fault` once, at the `count`th `step` from now.
    void at(Step step, int count, Runnable fault) {
        var left = new AtomicInteger(count);
        traps.add(reached -> {
            if (reached == step && left.decrementAndGet() == 0) {
                seen.add(step);
                tell("at " + step + ":");
                fault.run();
            }
            return left.get() <= 0;
        });
    }

    void reach(Step step) {
        for (Predicate<Step> trap : List.copyOf(traps)) {
            if (trap.test(step)) {
                traps.remove(trap);
            }
        }
    }

    void removeTraps() {
        traps.clear();
    }
}
