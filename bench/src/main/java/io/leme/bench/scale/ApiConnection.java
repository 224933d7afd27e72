package io.leme.bench.scale;

import io.leme.testbed.body.ReplicaSetPods;
import io.leme.testbed.http.HttpConnection;
import io.leme.testbed.http.MessageScanner;
import io.leme.testbed.http.ObjectHead;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.http.ResponseHandler;
import io.leme.testbed.http.ScanningHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/// The connection of one client. Like client-go, it repeats a request that gets 429, so a refusal
/// shows in the latency of the call.
public final class ApiConnection implements InformerWatch.Transport, AutoCloseable {
    private static final String PROTOBUF = "application/vnd.kubernetes.protobuf";
    private static final int MAX_RETRIES = 10;

    private final ClientLoop loop;
    private final HttpConnection connection;

    /// A response to a list.
    ///
    /// @param continueToken empty on the last page
    public record ListPage(List<String> names, String version, String continueToken, long bytes) {}

    private record Scanned(List<ObjectHead> objects, ScanningHandler response) {}

    ApiConnection(ClientLoop loop, HttpConnection connection) {
        this.loop = loop;
        this.connection = connection;
    }

    public static OutgoingRequest patch(String path, byte[] strategicMergePatch) {
        return OutgoingRequest.protobufPatch(
                path, ReplicaSetPods.STRATEGIC_MERGE_PATCH, strategicMergePatch);
    }

    /// Sends a request whose response is one object.
    ///
    /// @param dueNanos from which its latency counts
    public CompletableFuture<ObjectHead> call(
            ClusterCall kind, OutgoingRequest request, long dueNanos) {
        return new RetriedCall(kind, request, dueNanos, MessageScanner::ofObject)
                .start()
                .thenApply(scanned -> scanned.objects().getFirst());
    }

    public CompletableFuture<ListPage> list(ClusterCall kind, String path, long dueNanos) {
        return new RetriedCall(kind, OutgoingRequest.get(path), dueNanos, MessageScanner::ofList)
                .start()
                .thenApply(scanned ->
                        new ListPage(
                                scanned.objects().stream().map(ObjectHead::name).toList(),
                                scanned.response().scanner().listVersion(),
                                scanned.response().scanner().continueToken(),
                                scanned.response().bytes()));
    }

    @Override
    public void send(OutgoingRequest request, ResponseHandler handler) {
        connection.send(request.accepting(PROTOBUF), handler);
    }

    @Override
    public boolean isOpen() {
        return connection.isOpen();
    }

    @Override
    public void close() {
        connection.close();
    }

    private final class RetriedCall {
        private final ClusterCall kind;
        private final OutgoingRequest request;
        private final long dueNanos;
        private final Function<Consumer<ObjectHead>, MessageScanner> scanners;
        private final CompletableFuture<Scanned> result = new CompletableFuture<>();
        private int retries;

        RetriedCall(
                ClusterCall kind,
                OutgoingRequest request,
                long dueNanos,
                Function<Consumer<ObjectHead>, MessageScanner> scanners) {
            this.kind = kind;
            this.request = request;
            this.dueNanos = dueNanos;
            this.scanners = scanners;
        }

        CompletableFuture<Scanned> start() {
            attempt();
            return result;
        }

        private void attempt() {
            List<ObjectHead> objects = new ArrayList<>();
            send(
                    request,
                    new ScanningHandler(scanners.apply(objects::add)) {
                        @Override
                        public void ended(int status) {
                            if (status == 429 && retries++ < MAX_RETRIES) {
                                loop.observations().refused();
                                loop.retry(RetriedCall.this::attempt);
                            } else if (status / 100 != 2) {
                                fail("status " + status, excerpt());
                            } else if (!scanner().isComplete()) {
                                fail("the response is not protobuf", excerpt());
                            } else {
                                loop.observations().answered(kind, dueNanos, System.nanoTime());
                                result.complete(new Scanned(objects, this));
                            }
                        }

                        @Override
                        public void failed(Throwable cause) {
                            fail("no response", String.valueOf(cause.getMessage()));
                        }
                    });
        }

        private void fail(String how, String detail) {
            result.completeExceptionally(new CallFailure(kind.label() + ": " + how, detail));
        }
    }
}
