package io.leme.store.rpc.telemetry;

import io.grpc.Status;
import io.leme.store.base.Ticker;
import io.leme.store.consensus.LeaderView;
import io.leme.store.telemetry.CallStages.Stage;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/// Logs calls that took longer than expected (etcd: `--warning-unary-request-duration`): in which
/// stages the time was spent, who led, and how far this member had applied the log. Logs at most
/// one line per second, which also says how many calls were not logged. Threads: any.
public final class SlowCallLog {
    private static final Logger LOG = LoggerFactory.getLogger(SlowCallLog.class);

    /// Methods that wait for other clients or another cluster, for any time.
    private static final Set<String> WAITING_METHODS =
            Set.of("v3lockpb.Lock/Lock", "v3electionpb.Election/Campaign", "lemepb.Follow/Promote");

    private static final long INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

    private final Ticker ticker;
    private final Duration expected;
    private final CurrentStages current;
    private final Supplier<String> raftStatus;
    private final Consumer<SlowCall> log;
    private final AtomicLong nextLine;
    private final AtomicLong suppressed = new AtomicLong();

    /// @param current has the stages of the result that ends a call
    /// @param raftStatus describes the leader, and how far this member has applied the log
    /// @param log takes the entries
    SlowCallLog(
            Ticker ticker,
            Duration expected,
            CurrentStages current,
            Supplier<String> raftStatus,
            Consumer<SlowCall> log) {
        this.ticker = ticker;
        this.expected = expected;
        this.current = current;
        this.raftStatus = raftStatus;
        this.log = log;
        this.nextLine = new AtomicLong(ticker.nanos());
    }

    /// Writes to this member's log.
    public static SlowCallLog logged(
            Ticker ticker, Duration expected, CurrentStages current, LeaderView leadership) {
        return new SlowCallLog(
                ticker,
                expected,
                current,
                () ->
                        "leader %x, entry %d applied of %d"
                                .formatted(
                                        leadership.leader().orElse(0),
                                        leadership.appliedIndex(),
                                        leadership.committedIndex()),
                call -> call.writeTo(LOG.atWarn()));
    }

    /// The start time of a call that arrives now.
    long started() {
        return ticker.nanos();
    }

    /// Has to be called on the thread that sends the response, after the call is closed.
    void ended(String method, Status status, long startedNanos) {
        long now = ticker.nanos();
        if (now - startedNanos > expected.toNanos() && !WAITING_METHODS.contains(method)) {
            log(method, status, startedNanos, now);
        }
    }

    private void log(String method, Status status, long startedNanos, long now) {
        long allowed = nextLine.get();
        if (now - allowed < 0 || !nextLine.compareAndSet(allowed, now + INTERVAL_NANOS)) {
            suppressed.incrementAndGet();
            return;
        }
        log.accept(
                new SlowCall(
                        method,
                        Duration.ofNanos(now - startedNanos),
                        expected,
                        status.getCode(),
                        current.staged()
                                .map(result -> result.stages(startedNanos, now))
                                .orElse(List.of()),
                        raftStatus.get(),
                        suppressed.getAndSet(0)));
    }

    /// The log entry for a call that took longer than expected.
    ///
    /// @param stages the time spent in each stage; empty for calls that record none
    /// @param raftStatus the leader, and how far this member has applied the log
    /// @param suppressed the number of slow calls since the last entry that were not logged
    record SlowCall(
            String method,
            Duration took,
            Duration expected,
            Status.Code code,
            List<Stage> stages,
            String raftStatus,
            long suppressed) {
        SlowCall {
            stages = List.copyOf(stages);
        }

        /// Logs a sentence, and the facts as separate key-value pairs for logs that are read by
        /// programs.
        void writeTo(LoggingEventBuilder entry) {
            entry.addKeyValue("method", method)
                    .addKeyValue("took_ms", took.toMillis())
                    .addKeyValue("expected_ms", expected.toMillis())
                    .addKeyValue("code", code.name())
                    .addKeyValue("steps", stages.stream().map(Stage::toString).toList())
                    .log(toString());
        }

        @Override
        public String toString() {
            String steps =
                    stages.stream()
                            .map(Stage::toString)
                            .collect(Collectors.joining(", ", "; ", ""));
            return ("slow request: %s took %d ms (expected %d ms), %s%s; %s;"
                            + " %d more since the last line")
                    .formatted(
                            method,
                            took.toMillis(),
                            expected.toMillis(),
                            code,
                            stages.isEmpty() ? "" : steps,
                            raftStatus,
                            suppressed);
        }
    }
}
