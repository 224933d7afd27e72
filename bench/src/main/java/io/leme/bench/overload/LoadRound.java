package io.leme.bench.overload;

import io.leme.bench.http.HttpProtocol;
import java.io.IOException;

/// One round of a scenario whose objects exist.
@FunctionalInterface
interface LoadRound {
    /// Returns when all requests have ended.
    void run(HttpProtocol protocol, Outcomes outcomes) throws IOException, InterruptedException;
}
