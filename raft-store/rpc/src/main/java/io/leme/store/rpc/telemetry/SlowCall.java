package io.leme.store.rpc.telemetry;

import io.grpc.Status;
import io.leme.store.telemetry.CallStages.Stage;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.slf4j.spi.LoggingEventBuilder;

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
                stages.stream().map(Stage::toString).collect(Collectors.joining(", ", "; ", ""));
        return "slow request: %s took %d ms (expected %d ms), %s%s; %s; %d more since the last line"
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
