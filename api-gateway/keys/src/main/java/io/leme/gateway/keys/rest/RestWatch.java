package io.leme.gateway.keys.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import io.leme.gateway.http.HttpField;
import io.leme.gateway.http.Message;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.Request;
import io.leme.gateway.keys.space.CallSource;
import io.leme.gateway.keys.space.KeyCaller;
import io.leme.gateway.keys.space.KeyWatchStream;
import io.leme.gateway.keys.space.NamespaceKeys;
import io.leme.gateway.keys.space.OpenCall;
import io.leme.gateway.keys.store.KeyErrors;
import io.leme.gateway.keys.store.Operations;
import io.leme.machinery.clock.WaitLimit;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.GoText;
import io.leme.wire.kv.Event;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.ResponseHeader;
import io.leme.wire.rpc.WatchCreateRequest;
import io.leme.wire.rpc.WatchProgressRequest;
import io.leme.wire.rpc.WatchRequest;
import io.leme.wire.rpc.WatchResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// A watch as lines of JSON, or as server-sent events. The ID of such an event is its revision; all
/// but the last event of a revision have `REVISION.N`, so that a client can resume after any of
/// them. The watch outlasts a stream of the store, because few of its clients resume by themselves.
///
/// Threads: that of the request.
final class RestWatch implements CallSource.Writer {
    private static final String EVENT_STREAM = "text/event-stream";

    /// Below the idle timeouts of common proxies.
    private static final long PROGRESS_NANOS = Duration.ofSeconds(15).toNanos();

    /// The store ignores a request for progress while a watcher catches up.
    private static final Duration CATCH_UP_POLL = Duration.ofMillis(20);

    private static final Duration LONGEST_CATCH_UP = Duration.ofSeconds(5);
    private static final WatchRequest PROGRESS_REQUEST =
            WatchRequest.newBuilder()
                    .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                    .build();
    private static final Set<Integer> PASSING = Set.of(429, 503, 504);
    private static final byte[] LINE_FEED = {'\n'};

    private final OpenCall call;

    /// Its start revision is the first that the client lacks.
    private final WatchCreateRequest.Builder watcher;

    private final boolean serverSent;
    private final boolean progress;
    private final Position start;
    private final List<Message> messages = new ArrayList<>();
    private KeyWatchStream store;

    /// The highest revision that the store has reported.
    private long storeRevision;

    /// Where a watch begins.
    ///
    /// @param revision the first; 0 for the next one of the store
    /// @param skipped the events of that revision that the client has
    private record Position(long revision, long skipped) {}

    private RestWatch(
            OpenCall call,
            WatchCreateRequest.Builder watcher,
            boolean serverSent,
            boolean progress,
            Position start)
            throws InterruptedException {
        this.call = call;
        this.watcher = watcher;
        this.store = watch(call, watcher);
        this.serverSent = serverSent;
        this.progress = progress;
        this.start = start;
    }

    private static KeyWatchStream watch(OpenCall call, WatchCreateRequest.Builder watcher)
            throws InterruptedException {
        KeyWatchStream stream = call.startWatch(ResponseHeader.getDefaultInstance());
        stream.send(WatchRequest.newBuilder().setCreateRequest(watcher).build());
        return stream;
    }

    /// The watcher exists when the client gets the header of the reply.
    static Reply open(RestTarget target, Request request, NamespaceKeys keys, KeyCaller caller) {
        target.allow(
                "watch",
                target.key().isPresent() ? "key" : "prefix",
                "from",
                "previous",
                "progress");
        boolean _ = target.flag("watch");
        boolean progress = target.flag("progress");
        boolean serverSent = request.header("accept").contains(EVENT_STREAM);
        Position start = position(request.header("last-event-id"), target.number("from"));
        RangeRequest.Builder range =
                target.key()
                        .map(key -> RangeRequest.newBuilder().setKey(key))
                        .orElseGet(() ->
                                Operations.prefix(target.bytes("prefix").orElse(ByteString.EMPTY)));
        if (range.getKey().isEmpty()) {
            throw ApiErrors.badRequest("key is not provided");
        }
        var create =
                WatchCreateRequest.newBuilder()
                        .setKey(range.getKey())
                        .setRangeEnd(range.getRangeEnd())
                        .setStartRevision(start.revision())
                        .setPrevKv(target.flag("previous"));
        OpenCall call = keys.open(caller);
        return call.closeOnFailure(
                () -> new RestWatch(call, create, serverSent, progress, start).reply());
    }

    private Reply reply() throws InterruptedException {
        long revision = store.awaitCreated().getHeader().getRevision();
        storeRevision = revision;
        if (start.revision() == 0) {
            watcher.setStartRevision(revision + 1);
        }
        if (serverSent && start.revision() == 0) {
            addProgress(revision);
        } else if (!call.keys().isReadable(start.revision(), call.caller())) {
            // The status says whether the watcher has missed what it may no longer read.
            var limit = new WaitLimit(LONGEST_CATCH_UP);
            while (watcher.getStartRevision() == start.revision()
                    && !limit.isOver()
                    && store.failure().isEmpty()) {
                store.send(PROGRESS_REQUEST);
                receive(CATCH_UP_POLL);
            }
        }
        return CallSource.stream(call, serverSent ? EVENT_STREAM : "application/x-ndjson", this)
                .with("leme-revision", Long.toString(revision));
    }

    private static Position position(String lastId, long from) {
        if (lastId.isEmpty()) {
            return new Position(from, 0);
        }
        if (!lastId.matches("[0-9]{1,18}(\\.[0-9]{1,18})?")) {
            throw ApiErrors.badRequest(
                    "Last-Event-ID must be the ID of an event, not " + GoText.quoted(lastId));
        }
        String[] parts = lastId.split("\\.", 2);
        return parts.length == 1
                ? new Position(Long.parseLong(lastId) + 1, 0)
                : new Position(Long.parseLong(parts[0]), Long.parseLong(parts[1]));
    }

    @Override
    public void write(Reply.Sink sink) throws InterruptedException {
        long reported = call.now();
        while (true) {
            call.send(sink, messages);
            if (store.failure().isPresent()) {
                resume();
            }
            receive(Duration.ofNanos(reported + PROGRESS_NANOS - call.now()));
            if (call.now() - reported >= PROGRESS_NANOS) {
                reported = call.now();
                addComment();
                store.send(PROGRESS_REQUEST);
            }
        }
    }

    private void resume() throws InterruptedException {
        store.close();
        // A promoted standby has no lineage that would show this.
        if (call.confirmNamespace() < storeRevision) {
            throw KeyWatchStream.goneBack();
        }
        store = watch(call, watcher);
    }

    private void receive(Duration longest) throws InterruptedException {
        store.confirmNamespace();
        for (WatchResponse response : store.await(longest)) {
            storeRevision = Math.max(storeRevision, response.getHeader().getRevision());
            if (response.getCreated()) {
                continue;
            }
            if (response.getCanceled()) {
                throw ApiErrors.expired(
                        "the events before revision %d are gone; list the keys again"
                                .formatted(response.getCompactRevision()));
            }
            List<Event> events = response.getEventsList();
            long reached =
                    events.isEmpty()
                            ? response.getHeader().getRevision()
                            : events.getLast().getKv().getModRevision();
            if (events.isEmpty()) {
                addProgress(reached);
            }
            add(events);
            watcher.setStartRevision(reached + 1);
        }
    }

    /// An `EventSource` tries again after the end of a stream, but not after a status other than
    /// 200. So a refusal that will pass is sent as the last event.
    static Reply resumable(Request request, Reply reply) {
        if (!(reply instanceof Reply.Full refusal)
                || !PASSING.contains(reply.code())
                || !request.header("accept").contains(EVENT_STREAM)
                || !RestTarget.of(request).isSet("watch")) {
            return reply;
        }
        JsonNode status;
        try {
            status = JsonText.parseAny(refusal.body());
        } catch (IOException plainText) {
            status = ApiErrors.tooManyRequests("the gateway is busy", 1).status().toJson();
        }
        String event = "data: " + new String(errorLine(status), StandardCharsets.UTF_8) + "\n";
        return Reply.of(Reply.OK, EVENT_STREAM, event.getBytes(StandardCharsets.UTF_8))
                .with("cache-control", "no-cache, private");
    }

    private static byte[] errorLine(JsonNode status) {
        ObjectNode line = JsonNodeFactory.instance.objectNode().put("type", "ERROR");
        return JsonText.line(JsonText.compact(line.set("status", status)));
    }

    @Override
    public List<HttpField> end(Optional<RuntimeException> failure, Reply.Sink sink)
            throws InterruptedException {
        ApiException error = KeyErrors.statusOf(failure.orElseThrow());
        boolean _ = sink.write(List.of(framed("", errorLine(error.status().toJson()))));
        return List.of();
    }

    private void add(List<Event> events) throws InterruptedException {
        call.reserve(
                Message.size(messages)
                        + KeyJson.encodingBytes(
                                events.stream()
                                        .flatMap(event ->
                                                Stream.of(event.getKv(), event.getPrevKv()))));

        long count = 0;
        for (int i = 0; i < events.size(); i++) {
            long revision = events.get(i).getKv().getModRevision();
            boolean last =
                    i + 1 == events.size() || events.get(i + 1).getKv().getModRevision() > revision;
            count++;
            if (revision > start.revision() || count > start.skipped()) {
                Message line = encode(events.get(i));
                messages.add(
                        serverSent
                                ? framed(
                                        "id: " + revision + (last ? "" : "." + count) + "\n",
                                        line.body())
                                : line);
            }
            count = last ? 0 : count;
        }
    }

    /// An event with an ID and without data only moves the position of the client.
    private void addProgress(long revision) {
        if (progress) {
            messages.add(
                    framed(
                            "id: " + revision + "\n",
                            KeyJson.line(json ->
                                    json.text("type", "PROGRESS").number("revision", revision))));
        } else if (serverSent) {
            messages.add(Message.of(("id: " + revision + "\n\n").getBytes(StandardCharsets.UTF_8)));
        }
    }

    private void addComment() {
        if (serverSent) {
            messages.add(Message.of(":\n\n".getBytes(StandardCharsets.UTF_8)));
        }
    }

    private Message framed(String idLine, byte[] line) {
        return serverSent
                ? new Message((idLine + "data: ").getBytes(StandardCharsets.UTF_8), line, LINE_FEED)
                : Message.of(line);
    }

    private static Message encode(Event event) {
        return Message.of(
                KeyJson.line(json -> {
                    json.text("type", event.getType().name())
                            .number("revision", event.getKv().getModRevision());
                    if (event.getType() == Event.EventType.PUT) {
                        json.keyValue(event.getKv(), true);
                    } else {
                        json.bytes("key", event.getKv().getKey());
                    }
                    if (event.hasPrevKv()) {
                        json.object(
                                "previous", previous -> previous.keyValue(event.getPrevKv(), true));
                    }
                }));
    }
}
