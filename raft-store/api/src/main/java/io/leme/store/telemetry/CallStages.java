package io.leme.store.telemetry;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Divides the time of a call into consecutive stages (etcd: the steps of a trace). Created only
/// for slow and traced calls, from times that the components have recorded.
///
/// Times are those of a [io.leme.store.base.Ticker].
public final class CallStages {
    /// The time of an event that has not happened.
    public static final long NEVER = Long.MIN_VALUE;

    private static final double NANOS_PER_MILLISECOND = 1e6;

    private final long endedNanos;
    private final List<Stage> stages = new ArrayList<>();
    private long reachedNanos;
    private boolean complete;

    /// A stage of a call.
    public record Stage(String name, long beganNanos, long endedNanos) {
        public double milliseconds() {
            return (endedNanos - beganNanos) / NANOS_PER_MILLISECOND;
        }

        @Override
        public String toString() {
            return String.format(Locale.ROOT, "%s %.1f ms", name, milliseconds());
        }
    }

    public CallStages(long beganNanos, long endedNanos) {
        this.reachedNanos = beganNanos;
        this.endedNanos = endedNanos;
    }

    /// Adds a stage. If it was never left, it takes the rest of the time, and later stages are
    /// ignored.
    public CallStages then(String name, long leftNanos) {
        if (complete) {
            return this;
        }
        complete = leftNanos == NEVER;
        long until = complete ? endedNanos : leftNanos;
        stages.add(new Stage(name, reachedNanos, until));
        reachedNanos = until;
        return this;
    }

    /// Adds the last stage, which takes the rest of the time.
    public List<Stage> last(String name) {
        then(name, NEVER);
        return List.copyOf(stages);
    }
}
