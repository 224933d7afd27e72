package io.leme.testbed.cluster;

import io.leme.common.lifecycle.Closer;
import io.leme.testbed.http.ApiEndpoint;
import io.leme.testbed.load.Polling;
import io.leme.testbed.report.Figure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// An API server of any program, such as kube-apiserver.
///
/// @param closer stops it; empty if it was already running
public record ExternalApiServer(
        ApiEndpoint endpoint,
        List<Long> processIds,
        Map<Figure, Double> startFigures,
        Optional<Closer> closer)
        implements ApiServer {
    private static final int STOP_SECONDS = 10;

    public static ExternalApiServer running(ApiEndpoint endpoint, List<Long> processIds) {
        for (long id : processIds) {
            if (ProcessHandle.of(id).isEmpty()) {
                throw new IllegalArgumentException("there is no process " + id);
            }
        }
        return new ExternalApiServer(endpoint, processIds, Map.of(), Optional.empty());
    }

    /// Runs a shell command in a temporary directory below `parent`, and waits until the endpoint
    /// is ready. The server consists of the command's process and its descendants.
    static ExternalApiServer start(String command, ApiEndpoint endpoint, Path parent)
            throws IOException, InterruptedException {
        if (endpoint.isReady()) {
            throw new IOException("a server is already running at " + endpoint.url());
        }
        return Startup.run(closer -> {
            Path data = closer.add(DataDirectory.create(parent)).path();
            long start = System.nanoTime();
            List<String> words =
                    List.of("sh", "-c", "cd \"$1\" && eval \"$2\"", "sh", data.toString(), command);
            var shell = ServerProcess.start(words, data.resolve("command.log"));
            closer.add("command", () -> stop(shell));
            shell.awaitReady("'" + command + "'", Polling.NORMAL, endpoint::isReady);
            List<Long> ids = new ArrayList<>(List.of(shell.pid()));
            shell.process().descendants().forEach(each -> ids.add(each.pid()));
            ProcessGroup all = () -> ids;
            return new ExternalApiServer(endpoint, ids, all.readySince(start), Optional.of(closer));
        });
    }

    /// The descendants are killed, because their data is deleted anyway.
    private static void stop(ServerProcess shell) {
        List<ProcessHandle> descendants =
                shell.isAlive() ? shell.process().descendants().toList() : List.of();
        shell.close();
        for (ProcessHandle each : descendants) {
            each.destroyForcibly();
            var _ = each.onExit().completeOnTimeout(each, STOP_SECONDS, TimeUnit.SECONDS).join();
        }
    }

    @Override
    public boolean outlivesRun() {
        return closer.isEmpty();
    }

    @Override
    public void close() {
        closer.ifPresent(Closer::close);
    }
}
