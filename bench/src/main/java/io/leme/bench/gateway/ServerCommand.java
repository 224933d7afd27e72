package io.leme.bench.gateway;

import io.leme.bench.cluster.DataDirectory;
import io.leme.bench.cluster.ServerProcess;
import io.leme.bench.http.ApiEndpoint;
import io.leme.bench.http.HttpConnections;
import io.leme.bench.http.HttpConnector;
import io.leme.bench.http.HttpProtocol;
import io.leme.bench.http.OutgoingRequest;
import io.leme.common.lifecycle.Closer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// An API server of any program that a shell command starts, with its store.
///
/// @param command runs in an empty directory, and for as long as the server does. Its process and
///   the descendants of that are the server's processes.
/// @param endpoint where the server will listen
/// @param directory parent of the directory of the command
public record ServerCommand(String command, ApiEndpoint endpoint, Path directory)
        implements ServerSource {
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(50);
    private static final int STOP_SECONDS = 10;

    @Override
    public ApiServer open() throws IOException, InterruptedException {
        var connector = new HttpConnector(endpoint, HttpProtocol.HTTP_1_1);
        if (isReady(connector)) {
            throw new IOException(
                    "a server runs at " + endpoint.url() + " before its command does");
        }
        var closer = new Closer();
        try {
            return start(connector, closer);
        } catch (IOException | InterruptedException | RuntimeException e) {
            closer.close();
            throw e;
        }
    }

    private ApiServer start(HttpConnector connector, Closer closer)
            throws IOException, InterruptedException {
        Path data = DataDirectory.create(directory).toAbsolutePath();
        closer.add("data directory", () -> DataDirectory.delete(data));
        long start = System.nanoTime();
        List<String> words =
                List.of("sh", "-c", "cd \"$1\" && eval \"$2\"", "sh", data.toString(), command);
        ServerProcess process = ServerProcess.start(words, data.resolve("command.log"));
        closer.add("command", () -> stop(process));
        while (!isReady(connector)) {
            if (!process.isAlive() || System.nanoTime() - start > READY_TIMEOUT.toNanos()) {
                throw new IOException(
                        "the server of '" + command + "' did not get ready:\n" + process.logTail());
            }
            Thread.sleep(CHECK_INTERVAL);
        }
        List<Long> ids = new ArrayList<>(List.of(process.pid()));
        descendants(process).forEach(each -> ids.add(each.pid()));
        return new StartedServer(endpoint, ids, start, Optional.empty(), closer);
    }

    private static boolean isReady(HttpConnector connector) throws InterruptedException {
        try (HttpConnections connections = connector.open(1, 1)) {
            var _ = connections.call(OutgoingRequest.get("/readyz")).await(200);
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }

    private static List<ProcessHandle> descendants(ServerProcess process) {
        return ProcessHandle.of(process.pid()).stream()
                .flatMap(ProcessHandle::descendants)
                .toList();
    }

    /// The descendants are killed, because their data is deleted anyway.
    private static void stop(ServerProcess process) {
        List<ProcessHandle> descendants = descendants(process);
        process.close();
        for (ProcessHandle each : descendants) {
            each.destroyForcibly();
            var _ = each.onExit().completeOnTimeout(each, STOP_SECONDS, TimeUnit.SECONDS).join();
        }
    }
}
