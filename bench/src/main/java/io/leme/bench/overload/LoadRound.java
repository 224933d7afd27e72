package io.leme.bench.overload;

import io.leme.testbed.http.HttpProtocol;
import java.io.IOException;

/// Sends the requests of one round of a prepared scenario.
@FunctionalInterface
interface LoadRound {
    /// Returns when all requests have ended.
    void run(HttpProtocol protocol, Outcomes outcomes) throws IOException, InterruptedException;
}
