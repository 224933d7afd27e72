package io.leme.testbed.cluster;

import io.leme.testbed.http.ApiEndpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// Provides the API server of a measurement. All but [Running] start a new one each time, in a
/// temporary directory below `parent`.
public sealed interface ServerSource {
    record Up(Path parent, List<String> javaOptions) implements ServerSource {}

    /// `leme up` of another release.
    record Release(Path launcher, Path parent, List<String> javaOptions) implements ServerSource {}

    record Gateway(Path parent, List<String> javaOptions, ServerProgram store)
            implements ServerSource {}

    record Shell(String command, ApiEndpoint endpoint, Path parent) implements ServerSource {}

    record Running(ExternalApiServer server) implements ServerSource {}

    /// Returns a server that is ready. The caller closes it.
    default ApiServer open() throws IOException, InterruptedException {
        return switch (this) {
            case Up up -> LocalApiServer.up(up.parent, up.javaOptions);
            case Release each ->
                    LocalApiServer.upOf(
                            ServerProgram.releaseCommand(each.launcher, each.javaOptions, "up"),
                            each.parent);
            case Gateway each ->
                    LocalApiServer.withStore(each.parent, each.javaOptions, each.store);
            case Shell shell ->
                    ExternalApiServer.start(shell.command, shell.endpoint, shell.parent);
            case Running running -> running.server;
        };
    }
}
