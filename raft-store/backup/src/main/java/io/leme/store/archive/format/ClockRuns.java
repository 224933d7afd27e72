package io.leme.store.archive.format;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

/// Divides the times of a timeline into [ClockRun]s. It gets them in the order of the log. Used by
/// one thread.
public final class ClockRuns {
    /// Bounds the size of a head.
    static final int MAX_RUNS = 512;

    /// A longer time without entries can't be told from a start with a wrong clock.
    private static final long MAX_PAUSE_MILLIS = Duration.ofMinutes(15).toMillis();

    private final List<ClockRun> runs;
    private final BooleanSupplier hasJumped;
    private int jumps;

    /// @param hasJumped tells a jump forward from a pause, which the times alone can't
    public ClockRuns(List<ClockRun> earlier, BooleanSupplier hasJumped) {
        this.runs = new ArrayList<>(earlier);
        this.hasJumped = hasJumped;
    }

    public List<ClockRun> list() {
        return List.copyOf(runs);
    }

    /// The number of jumps that were found since the last call.
    public int takeJumps() {
        int found = jumps;
        jumps = 0;
        return found;
    }

    /// Takes an entry. One that was taken before is ignored.
    public void addEntry(long index, OptionalLong millis) {
        if (index <= runs.getLast().lastIndex()) {
            return;
        }
        millis.ifPresent(time -> addReading(index - 1, time));
        if (runs.getLast().lastIndex() == index - 1) {
            runs.add(runs.removeLast().extendedTo(index, Long.MIN_VALUE));
        }
    }

    /// The clock has shown `millis` while `index` was the last entry.
    public void addReading(long index, long millis) {
        var next = ClockRun.at(index, millis);
        if (runs.isEmpty()) {
            runs.add(next);
            return;
        }
        ClockRun last = runs.getLast();
        if (last.lastIndex() == index
                && Math.abs(millis - last.toMillis()) <= ClockRun.TOLERANCE_MILLIS) {
            runs.add(runs.removeLast().extendedTo(index, millis));
        } else if (next.goesBackFrom(last) || hasJumped.getAsBoolean()) {
            jumps++;
            runs.add(new ClockRun(index, index, millis, millis, true));
        } else {
            runs.add(next);
        }
        if (runs.size() > MAX_RUNS) {
            shorten();
        }
    }

    /// Joins the runs around the oldest pause. If there is none, the oldest run is dropped.
    private void shorten() {
        for (int i = 1; i < runs.size() / 2; i++) {
            if (isAfterPause(runs, i)) {
                ClockRun later = runs.remove(i);
                runs.set(i - 1, runs.get(i - 1).extendedTo(later.lastIndex(), later.toMillis()));
                return;
            }
        }
        runs.removeFirst();
    }

    /// Whether time has passed without entries before a run. A clock that jumps forward while no
    /// member runs looks the same, and is revealed by the jump back that belongs to it: one to or
    /// from a time of the pause, or one that is short enough to fit into it.
    ///
    /// @param place of the run, at least 1
    public static boolean isAfterPause(List<ClockRun> runs, int place) {
        ClockRun before = runs.get(place - 1);
        ClockRun after = runs.get(place);
        long pauseMillis = after.fromMillis() - before.toMillis();
        for (int i = 1; i < runs.size(); i++) {
            ClockRun from = runs.get(i - 1);
            ClockRun to = runs.get(i);
            long rightMillis = i > place ? to.fromMillis() : from.toMillis();
            boolean meetsPause =
                    rightMillis >= before.toMillis() - ClockRun.TOLERANCE_MILLIS
                            && rightMillis <= after.fromMillis() + ClockRun.TOLERANCE_MILLIS;
            if (to.goesBackFrom(from)
                    && (meetsPause || from.toMillis() - to.fromMillis() <= pauseMillis)) {
                return false;
            }
        }
        return !after.afterJump()
                && pauseMillis <= MAX_PAUSE_MILLIS
                && before.lastIndex() == after.firstIndex();
    }
}
