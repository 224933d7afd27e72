package io.leme.client.fake;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.leme.wire.kv.Event;
import io.leme.wire.rpc.WatchCreateRequest;
import io.leme.wire.rpc.WatchRequest;
import io.leme.wire.rpc.WatchResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// One open stream. Sends one response for each revision, as fast as the transport accepts them.
final class FakeWatchStream implements StreamObserver<WatchRequest> {
    private final FakeWatch owner;
    private final FakeStore store;
    private final ServerCallStreamObserver<WatchResponse> client;
    private final Map<Long, WatcherState> watchers = new HashMap<>();
    private final Runnable changed = this::sendNewEvents;
    private boolean progressRequested;
    private boolean readPending;
    private boolean ended;
    private int sentResponses;

    private static final class WatcherState {
        private final WatchCreateRequest request;
        private long next;

        WatcherState(WatchCreateRequest request, long next) {
            this.request = request;
            this.next = next;
        }
    }

    FakeWatchStream(
            FakeWatch owner, FakeStore store, ServerCallStreamObserver<WatchResponse> client) {
        this.owner = owner;
        this.store = store;
        this.client = client;
        client.disableAutoRequest();
        client.request(1);
        client.setOnReadyHandler(this::sendNewEvents);
        client.setOnCancelHandler(this::leave);
        store.watch(changed);
    }

    @Override
    public void onNext(WatchRequest request) {
        synchronized (store) {
            switch (request.getRequestUnionCase()) {
                case CREATE_REQUEST -> create(request.getCreateRequest());
                case CANCEL_REQUEST -> cancel(request.getCancelRequest().getWatchId());
                case PROGRESS_REQUEST -> {
                    progressRequested = true;
                    sendNewEvents();
                }
                case REQUESTUNION_NOT_SET -> {}
            }
            readPending = true;
            readNextRequest();
        }
    }

    void readNextRequest() {
        synchronized (store) {
            if (readPending && owner.readsRequests()) {
                readPending = false;
                client.request(1);
            }
        }
    }

    private void create(WatchCreateRequest request) {
        owner.recordCreate(request);
        long id = request.getWatchId();
        long start = request.getStartRevision();
        if (!owner.refusal().isEmpty()) {
            send(
                    answer(-1)
                            .setCreated(true)
                            .setCanceled(true)
                            .setCancelReason(owner.refusal())
                            .build());
            return;
        }
        send(answer(id).setCreated(true).build());
        if (start > 0 && start < store.compacted()) {
            send(
                    WatchResponse.newBuilder()
                            .setWatchId(id)
                            .setCanceled(true)
                            .setCompactRevision(store.compacted())
                            .build());
            return;
        }
        watchers.put(id, new WatcherState(request, start == 0 ? store.revision() + 1 : start));
        sendNewEvents();
    }

    private void cancel(long id) {
        owner.recordCancel(id);
        if (watchers.remove(id) != null) {
            send(answer(id).setCanceled(true).build());
        }
    }

    void sendProgress() {
        synchronized (store) {
            watchers.forEach((id, watcher) -> {
                if (watcher.request.getProgressNotify()) {
                    send(answer(id).build());
                }
            });
        }
    }

    void sendToAll(WatchResponse.Builder response) {
        synchronized (store) {
            watchers.keySet().forEach(id -> send(response.setWatchId(id).build()));
        }
    }

    private void sendNewEvents() {
        synchronized (store) {
            for (Map.Entry<Long, WatcherState> entry : Map.copyOf(watchers).entrySet()) {
                WatcherState watcher = entry.getValue();
                while (!ended && client.isReady() && sendNextRevision(entry.getKey(), watcher)) {
                    sentResponses++;
                }
            }
            if (progressRequested && isSynced()) {
                progressRequested = false;
                send(answer(-1).build());
                owner.recordProgressAnswer();
            }
        }
    }

    /// Whether every watcher was sent all of its events. Progress waits for that, as in etcd.
    private boolean isSynced() {
        return watchers.values().stream().allMatch(this::isSynced);
    }

    private boolean isSynced(WatcherState watcher) {
        return store.since(watcher.next, watcher.request.getKey().toStringUtf8()).isEmpty();
    }

    private boolean sendNextRevision(long id, WatcherState watcher) {
        List<Event> waiting = store.since(watcher.next, watcher.request.getKey().toStringUtf8());
        if (waiting.isEmpty()) {
            return false;
        }
        long revision = waiting.get(0).getKv().getModRevision();
        watcher.next = revision + 1;
        WatchResponse.Builder answer = answer(id);
        waiting.stream()
                .filter(event -> event.getKv().getModRevision() == revision)
                .forEach(answer::addEvents);
        int fragments = 0;
        for (WatchResponse fragment : owner.applyFaults(answer.build())) {
            if (owner.breaksAfterFragments(fragments++)) {
                detach();
                owner.remove(this);
                end(Status.UNAVAILABLE.withDescription("broken between fragments"));
                return false;
            }
            send(fragment);
        }
        return true;
    }

    private void send(WatchResponse answer) {
        if (!ended) {
            client.onNext(answer);
        }
    }

    private WatchResponse.Builder answer(long id) {
        var header = store.header().toBuilder().setRevision(store.revision() - owner.lag());
        return WatchResponse.newBuilder().setHeader(header).setWatchId(id);
    }

    void end(Status status) {
        synchronized (store) {
            ended = true;
            client.onError(status.asRuntimeException());
        }
    }

    void detach() {
        store.unwatch(changed);
    }

    int sentResponses() {
        synchronized (store) {
            return sentResponses;
        }
    }

    @Override
    public void onError(Throwable gone) {
        leave();
    }

    @Override
    public void onCompleted() {
        leave();
        synchronized (store) {
            if (!ended) {
                ended = true;
                client.onCompleted();
            }
        }
    }

    private void leave() {
        synchronized (store) {
            ended = true;
        }
        detach();
        owner.remove(this);
    }
}
