package io.leme.gateway.keys.grpc;

import com.google.protobuf.ByteString;
import io.leme.client.error.ErrorCode;
import io.leme.client.error.ErrorReason;
import io.leme.client.error.StoreException;
import io.leme.gateway.http.Message;
import io.leme.gateway.http.Reply;
import io.leme.gateway.keys.space.CallSource;
import io.leme.gateway.keys.space.OpenCall;
import io.leme.gateway.keys.store.KeyErrors;
import io.leme.gateway.keys.store.SpaceLayout;
import io.leme.gateway.keys.watch.KeyEvent;
import io.leme.gateway.keys.watch.KeyWatch;
import io.leme.gateway.keys.watch.NextEvents;
import io.leme.wire.rpc.WatchCreateRequest;
import io.leme.wire.rpc.WatchResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// One client's stream of etcd's Watch service. A client that half-closes it goes on watching.
///
/// Threads: that of the request.
final class GrpcWatchStream implements CallSource.Writer {
    /// Of a response to the whole stream, and of a refusal.
    private static final long NO_WATCHER = -1;

    private static final long NOTIFY_NANOS = Duration.ofMinutes(1).toNanos();

    /// The responses of several watchers share a write up to this size.
    private static final int WRITE_BYTES = 64 * 1024;

    /// etcd's default limit of a request, at which it cuts responses.
    private static final int FRAGMENT_BYTES = 3 << 19;

    private static final int REQUESTS_AHEAD = 4;

    private final OpenCall call;
    private final GatewayHeaders headers;
    private final Map<Long, KeyWatch> watches = new HashMap<>();
    private final List<Message> responses = new ArrayList<>();
    private int responseBytes;
    private long nextId;
    private boolean progressRequested;

    GrpcWatchStream(OpenCall call, GatewayHeaders headers) {
        this.call = call;
        this.headers = headers;
    }

    @Override
    public void write(Reply.Sink sink) throws InterruptedException {
        long notified = call.now();
        try (var requests =
                new GrpcInbound<>(call, io.leme.wire.rpc.WatchRequest.parser(), REQUESTS_AHEAD)) {
            while (true) {
                call.await();
                for (var request : requests.take()) {
                    switch (request.getRequestUnionCase()) {
                        case CREATE_REQUEST -> create(request.getCreateRequest());
                        case CANCEL_REQUEST -> cancel(request.getCancelRequest().getWatchId());
                        case PROGRESS_REQUEST -> {
                            call.catchUp();
                            progressRequested = !watches.isEmpty();
                        }
                        case REQUESTUNION_NOT_SET -> {}
                    }
                }
                deliver(sink);
                if (call.now() - notified >= NOTIFY_NANOS) {
                    notified = call.now();
                    notifyProgress();
                }
                flush(sink);
            }
        }
    }

    private void create(WatchCreateRequest request) throws InterruptedException {
        ByteString key = request.getKey().isEmpty() ? SpaceLayout.NO_END : request.getKey();
        ByteString end = request.getRangeEnd();
        if (request.getStartRevision() < 0) {
            refuse(ErrorReason.COMPACTED.text());
        } else if (!end.isEmpty()
                && !end.equals(SpaceLayout.NO_END)
                && ByteString.unsignedLexicographicalComparator().compare(key, end) >= 0) {
            refuse("mvcc: watcher range is empty");
        } else if (request.getWatchId() != 0 && watches.containsKey(request.getWatchId())) {
            refuse("mvcc: duplicate watch ID provided on the WatchStream");
        } else {
            long id = request.getWatchId() != 0 ? request.getWatchId() : unusedId();
            try {
                OpenCall.Started started =
                        call.watch(request.toBuilder().setKey(key).setWatchId(id).build());
                watches.put(id, started.watch());
                add(response(id, started.revision()).setCreated(true));
            } catch (StoreException failure) {
                if (failure.code() != ErrorCode.RESOURCE_EXHAUSTED) {
                    throw failure;
                }
                refuse(KeyErrors.shown(failure).text());
            }
        }
    }

    private long unusedId() {
        while (watches.containsKey(nextId)) {
            nextId++;
        }
        return nextId++;
    }

    private void refuse(String reason) {
        add(
                response(NO_WATCHER, call.keys().revision())
                        .setCreated(true)
                        .setCanceled(true)
                        .setCancelReason(reason));
    }

    private void cancel(long id) {
        KeyWatch watch = watches.remove(id);
        if (watch != null) {
            call.cancel(watch);
            add(response(id, call.revision()).setCanceled(true));
        }
    }

    /// A request for progress is answered when no watcher is behind.
    private void deliver(Reply.Sink sink) throws InterruptedException {
        for (int turns = call.waiting(); turns > 0; turns--) {
            call.poll().ifPresent(this::add);
            if (responseBytes >= WRITE_BYTES) {
                flush(sink);
            }
        }
        if (progressRequested) {
            call.progress(watches.values())
                    .ifPresent(revision -> {
                        progressRequested = false;
                        add(response(NO_WATCHER, revision));
                    });
        }
    }

    private void notifyProgress() {
        watches.forEach((id, watch) -> {
            if (watch.request().getProgressNotify()) {
                call.progress(List.of(watch)).ifPresent(revision -> add(response(id, revision)));
            }
        });
    }

    private void add(OpenCall.Delivery delivery) {
        WatchCreateRequest request = delivery.watch().request();
        switch (delivery.batch()) {
            case NextEvents.Compacted(long revision) -> {
                watches.remove(request.getWatchId());
                add(
                        response(request.getWatchId(), 0)
                                .setCanceled(true)
                                .setCompactRevision(revision));
            }
            case NextEvents.Events(var events, long revision) -> add(request, events, revision);
        }
    }

    /// Each event is a field that all watchers share, after the fields of this one.
    private void add(WatchCreateRequest request, List<KeyEvent> events, long revision) {
        KeyEvent.Form form =
                request.getPrevKv() ? KeyEvent.Form.GRPC_WITH_PREVIOUS : KeyEvent.Form.GRPC;
        int next = 0;
        while (next < events.size()) {
            int head = responses.size();
            int bytes = 0;
            while (next < events.size()) {
                Message event =
                        events.get(next)
                                .encoded(
                                        form,
                                        each ->
                                                Message.of(
                                                        WatchResponse.newBuilder()
                                                                .addEvents(each)
                                                                .build()
                                                                .toByteArray()));
                if (request.getFragment() && bytes > 0 && bytes + event.size() > FRAGMENT_BYTES) {
                    break;
                }
                responses.add(event);
                bytes += event.size();
                next++;
            }
            WatchResponse response =
                    response(request.getWatchId(), revision)
                            .setFragment(next < events.size())
                            .build();
            responses.add(head, Message.of(GrpcFrames.framed(response, bytes)));
            responseBytes += bytes;
        }
    }

    private void add(WatchResponse.Builder response) {
        responses.add(Message.of(GrpcFrames.framed(response.build())));
    }

    private void flush(Reply.Sink sink) throws InterruptedException {
        call.send(sink, responses);
        responseBytes = 0;
    }

    private WatchResponse.Builder response(long id, long revision) {
        return WatchResponse.newBuilder().setHeader(headers.at(revision)).setWatchId(id);
    }
}
