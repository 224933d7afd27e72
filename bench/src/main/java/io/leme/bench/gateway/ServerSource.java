package io.leme.bench.gateway;

import java.io.IOException;

/// Where a run gets an API server from.
public sealed interface ServerSource permits OwnServer, RunningServer, ServerCommand {
    /// Returns a server that is ready. The caller closes it.
    ApiServer open() throws IOException, InterruptedException;

    /// Whether each call of [#open] starts new processes, on an empty directory.
    default boolean startsServer() {
        return true;
    }
}
