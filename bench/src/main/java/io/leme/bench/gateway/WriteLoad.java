package io.leme.bench.gateway;

import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.report.Figure;
import java.util.Map;
import java.util.Optional;

/// An endless sequence of updates of existing objects.
interface WriteLoad {
    /// The next write. Any thread may call it.
    OutgoingRequest next();

    /// Waits until the server has done all the work of the writes so far.
    ///
    /// @param writes the number that succeeded
    /// @return what the server failed to do
    default Optional<String> awaitEffects(long writes) throws InterruptedException {
        return Optional.empty();
    }

    /// Counts of this load since its start.
    default Map<Figure, Long> counts() {
        return Map.of();
    }
}
