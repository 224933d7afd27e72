package io.leme.gateway.http.session;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;

/// A command in a container, or its main process.
@FunctionalInterface
public interface RemoteProcess {
    /// Runs until the process ends. The thread is interrupted if the client disconnects.
    ///
    /// @return a Status, as from [CommandStatus]
    JsonNode run(ProcessStreams streams) throws IOException, InterruptedException;

    /// Releases what the process holds. Called also if it has never run.
    default void close() {}
}
