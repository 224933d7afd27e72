package io.leme.bench.verify.fault;

import java.io.IOException;
import java.util.Optional;

/// The system under the faults of a [FaultSchedule].
public interface SystemUnderFaults {
    /// Whether the present faults leave enough of the system to serve.
    boolean isDue();

    /// Whether clients were served a write and a consistent read that they sent after this time.
    boolean servedSince(long nanos) throws IOException;

    /// Names a server that no fault affects, and that does not answer a consistent read.
    default Optional<String> stuckServer() {
        return Optional.empty();
    }

    /// Restarts the servers that were allowed to exit, and describes one that was not.
    Optional<String> unexpectedExit() throws IOException;
}
