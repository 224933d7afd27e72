package io.leme.bench.overload;

import io.leme.testbed.http.HttpProtocol;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// The scenarios and settings of `leme bench overload`.
///
/// @param protocols used by the rounds in turn
/// @param javaOptions of the server
/// @param directory parent of the server's data
/// @param measuresHeap whether to spend the time for full collections
/// @param idle time after the last scenario at which memory is measured once more
public record OverloadPlan(
        List<OverloadScenario> scenarios,
        int rounds,
        List<HttpProtocol> protocols,
        Amounts amounts,
        List<String> javaOptions,
        Path directory,
        boolean measuresHeap,
        Duration idle) {
    public OverloadPlan {
        if (rounds < 1 || amounts.pods() < 1 || amounts.keys() < 1) {
            throw new IllegalArgumentException("rounds, pods and keys must be at least 1");
        }
    }

    /// Sizes of the loads.
    ///
    /// @param keys of the range
    /// @param kinds whose objects are updated
    /// @param updates of each kind in a round
    /// @param lists at once
    /// @param creates of large secrets at once
    /// @param puts of large values at once
    /// @param stall how long stalled clients stay
    public record Amounts(
            int pods,
            int keys,
            int kinds,
            int updates,
            int lists,
            int creates,
            int puts,
            Duration stall) {
        public static Amounts full(int pods, int keys) {
            return new Amounts(pods, keys, 48, 8, 20, 300, 500, Duration.ofSeconds(2));
        }
    }

    HttpProtocol protocol(int round) {
        return protocols.get(round % protocols.size());
    }
}
