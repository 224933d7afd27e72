package io.leme.bench.scale;

import static java.util.Locale.ROOT;

import io.leme.testbed.cluster.ApiServer;
import io.leme.testbed.cluster.ProcessGroup;
import io.leme.testbed.http.ApiCaller;
import io.leme.testbed.http.ApiResponse;
import io.leme.testbed.http.ApiWatch;
import io.leme.testbed.http.ObjectHead;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.load.FixedCountRun;
import io.leme.testbed.report.ResultCollector;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;

/// One user with its own connection, which speaks protobuf. Like client-go, it repeats a request
/// that gets 429, so a refusal shows in the latency of the call.
///
/// @param seen shared by all clients of a run
record ClusterClient(ApiCaller caller, Observations seen, Consumer<String> progress)
        implements AutoCloseable {
    private static final int MAX_RETRIES = 10;
    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

    /// One of many pieces of work, which runs on a thread of its own.
    interface Task {
        void run(int number) throws IOException, InterruptedException;
    }

    /// All other clients end with it.
    static ClusterClient administrator(ApiServer server, Consumer<String> progress)
            throws IOException, InterruptedException {
        return new ClusterClient(
                server.endpoint().connect().reconnecting(), new Observations(), progress);
    }

    /// Connects again, as another user unless the name is empty.
    ClusterClient as(String user, String group) throws IOException, InterruptedException {
        return new ClusterClient(caller.impersonate(user, group), seen, progress);
    }

    /// Sends a request whose response is one object.
    ///
    /// @param dueNanos from which its latency counts
    ObjectHead call(ClusterCall kind, OutgoingRequest request, long dueNanos)
            throws IOException, InterruptedException {
        return send(kind, request, dueNanos, ApiResponse::head);
    }

    /// Sends a write, of which each of the watches has to get an event.
    void modify(ClusterCall kind, OutgoingRequest request, long dueNanos, List<ApiWatch> watches)
            throws IOException, InterruptedException {
        ObjectHead written = call(kind, request, dueNanos);
        watches.forEach(
                each -> seen.expect(each, "MODIFIED", written.name(), written.version(), dueNanos));
    }

    ObjectHead.ListPage list(ClusterCall kind, String path, long dueNanos)
            throws IOException, InterruptedException {
        return send(kind, OutgoingRequest.get(path), dueNanos, ApiResponse::page);
    }

    private <T> T send(
            ClusterCall kind,
            OutgoingRequest request,
            long dueNanos,
            Function<ApiResponse, T> reader)
            throws IOException, InterruptedException {
        OutgoingRequest inProtobuf = request.accepting(OutgoingRequest.PROTOBUF);
        ApiResponse response = caller.attempt(inProtobuf, ApiCaller.PATIENCE);
        for (int retry = 0; response.status() == 429 && retry < MAX_RETRIES; retry++) {
            seen.refused(response.status());
            Thread.sleep(RETRY_AFTER);
            response = caller.attempt(inProtobuf, ApiCaller.PATIENCE);
        }
        if (!response.succeeded()) {
            throw new IOException(kind.label() + ": " + response);
        }
        seen.answered(kind, dueNanos, System.nanoTime());
        try {
            return reader.apply(response);
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new IOException(kind.label() + ": the response is not protobuf: " + response, e);
        }
    }

    /// A watch that has yet to be started.
    ApiWatch watch(String path) {
        return new ApiWatch(
                caller, 0, OutgoingRequest.get(path).accepting(OutgoingRequest.PROTOBUF), seen);
    }

    /// Watches all pods from now on, as the scheduler does.
    ApiWatch watchAllPods() throws IOException, InterruptedException {
        var first = list(ClusterCall.LIST_ALL_PODS, PodSlots.PODS + "?limit=1", System.nanoTime());
        return watch(PodSlots.PODS).startAfter(Long.parseLong(first.version()));
    }

    /// Runs a task for each number below `count`, `width` of them at a time, until one fails.
    ///
    /// @param what for the lines of progress
    void forEach(String what, int count, int width, Task task)
            throws IOException, InterruptedException {
        FixedCountRun.Sender sender =
                (_, number, done) ->
                        Thread.startVirtualThread(() -> {
                            try {
                                task.run((int) number);
                                done.succeeded();
                            } catch (IOException | InterruptedException | RuntimeException e) {
                                done.failed(e);
                            }
                        });
        try {
            new FixedCountRun(count, width, sender)
                    .require(what, done -> report(what, done, count));
        } catch (IllegalStateException e) {
            throw new IOException(Objects.requireNonNullElse(e.getCause(), e).getMessage(), e);
        }
    }

    void report(String what, long done, long count) {
        progress.accept(String.format(ROOT, "  %s: %,d of %,d", what, done, count));
    }

    /// Runs a part of the benchmark, and adds what all clients have observed to its findings.
    void observe(ResultCollector found, ApiServer server, ResultCollector.Step part)
            throws InterruptedException {
        try {
            part.run();
        } catch (IOException e) {
            seen.failed(String.valueOf(e.getMessage()));
        }
        seen.moveTo(found);
        addMemory(found, "server", server);
    }

    /// The resident memory of processes, now and at its peak, unless they are unknown or gone.
    static void addMemory(ResultCollector found, String whose, ProcessGroup processes) {
        long resident = processes.residentBytes().sum();
        if (resident > 0) {
            found.count(whose + " resident, MB", resident >> 20);
            found.count(whose + " resident at peak, MB", processes.peakResidentBytes() >> 20);
        }
    }

    @Override
    public void close() {
        caller.close();
    }
}
