package io.leme.controllers.informer;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.apiclient.ApiTransport;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;

/// The informers of this process, one for each kind that is asked for. All components share them,
/// so that each object is in memory once.
///
/// Threads: any.
public final class Informers implements AutoCloseable {
    private final ApiTransport transport;
    private final LongConsumer memory;
    private final Map<ApiKind, ListWatch> started = new ConcurrentHashMap<>();
    private final ComponentPause pause = new ComponentPause();

    /// @param transport of a user who may list and watch all kinds
    /// @param memory gets the bytes by which the cached objects have grown or shrunk
    public Informers(ApiTransport transport, LongConsumer memory) {
        this.memory = memory;
        this.transport = transport;
    }

    /// Of all components that share these informers.
    public ComponentPause pause() {
        return pause;
    }

    Informer of(ApiKind kind) {
        return started.computeIfAbsent(
                        kind, _ -> ListWatch.start(new Informer(kind, memory), transport))
                .informer();
    }

    /// Waits until all informers are filled and have reported the writes made before this call.
    public void awaitWrites() throws InterruptedException {
        for (ListWatch each : started.values()) {
            each.informer().pending().await();
        }
    }

    void listAgain() {
        started.values().forEach(ListWatch::listAgain);
    }

    /// Sends a request, and notes what it writes for [#awaitWrites].
    ObjectNode send(ApiTransport sender, ApiRequest request) {
        if (request instanceof ApiRequest.Get) {
            return sender.send(request);
        }
        try {
            ObjectNode response = sender.send(request);
            watchOf(request).ifPresent(watch -> expect(watch.informer(), request, response));
            return response;
        } catch (ApiException failure) {
            if (failure.is(StatusReason.TIMEOUT) || failure.is(StatusReason.SERVER_TIMEOUT)) {
                watchOf(request).ifPresent(ListWatch::listAgain);
            }
            throw failure;
        }
    }

    private Optional<ListWatch> watchOf(ApiRequest request) {
        return Optional.ofNullable(started.get(request.kind()));
    }

    private static void expect(Informer informer, ApiRequest request, ObjectNode response) {
        ObjectMeta meta = ObjectMeta.of(response);
        if (!meta.resourceVersion().isEmpty()) {
            informer.pending().written(Long.parseLong(meta.resourceVersion()));
        } else if (request instanceof ApiRequest.Delete delete) {
            String uid = response.path("details").path("uid").asText("");
            informer.expectDeletion(delete.name(), uid);
        }
    }

    @Override
    public void close() {
        started.values().forEach(ListWatch::close);
    }
}
