package io.leme.store.archive.restore;

import io.leme.common.time.HumanTime;
import io.leme.store.archive.format.ClockRun;
import io.leme.store.archive.format.Head;
import io.leme.store.base.Ticker;
import io.leme.store.command.Envelope;
import io.leme.store.mvcc.revision.StatePosition;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// Reports the progress of a restore. Used by one thread.
public final class RestoreLog {
    private static final long PROGRESS_NANOS = Duration.ofSeconds(2).toNanos();

    private final Ticker ticker;
    private final ZoneId zone;
    private final Consumer<String> lines;
    private long lastNanos;

    /// @param zone in which times are written
    public RestoreLog(ZoneId zone, Consumer<String> lines, Ticker ticker) {
        this.ticker = ticker;
        lastNanos = ticker.nanos();
        this.zone = zone;
        this.lines = lines;
    }

    void line(String text) {
        lastNanos = ticker.nanos();
        lines.accept(text);
    }

    void warn(String problem) {
        line("warning: " + problem);
    }

    void progress(StatePosition reached) {
        progress(() -> "replayed to " + moment(reached.revision(), reached.timeMillis()));
    }

    /// Writes a line unless there was one lately.
    void progress(Supplier<String> text) {
        if (ticker.nanos() - lastNanos >= PROGRESS_NANOS) {
            line(text.get());
        }
    }

    String time(long millis) {
        return HumanTime.format(Instant.ofEpochMilli(millis), zone);
    }

    String moment(long revision, long millis) {
        return "revision " + revision + (millis == Envelope.NO_TIME ? "" : " at " + time(millis));
    }

    String point(RestorePoint point) {
        return switch (point) {
            case RestorePoint.End _ -> "the end of the archive";
            case RestorePoint.AtTime(long millis) -> time(millis);
            case RestorePoint.AtRevision(long revision) -> "revision " + revision;
        };
    }

    String gap(Head.Gap gap) {
        return "a gap from %s to %s, whose log entries %d to %d were never archived"
                .formatted(time(gap.fromMillis()), time(gap.toMillis()), gap.first(), gap.last());
    }

    /// One text for each jump of the clock.
    List<String> jumps(List<ClockRun> runs) {
        return IntStream.range(1, runs.size())
                .filter(i -> runs.get(i).afterJump())
                .mapToObj(i ->
                        "the clock jumped from %s to %s"
                                .formatted(
                                        time(runs.get(i - 1).toMillis()),
                                        time(runs.get(i).fromMillis())))
                .toList();
    }
}
