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
import io.leme.gateway.keys.space.NamespaceKeys;
import io.leme.gateway.keys.space.OpenCall;
import io.leme.gateway.keys.store.KeyErrors;
import io.leme.gateway.keys.store.Operations;
import io.leme.gateway.keys.watch.KeyEvent;
import io.leme.gateway.keys.watch.KeyWatch;
import io.leme.gateway.keys.watch.NextEvents;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.GoText;
import io.leme.wire.kv.Event;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.WatchCreateRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A watch as lines of JSON, or as server-sent events. The ID of such an event is its revision; all
/// but the last event of a revision have `REVISION.N`, so that a client can resume after any of
/// them.
///
/// Threads: that of the request.
final class RestWatch implements CallSource.Writer {
    private static final String EVENT_STREAM = "text/event-stream";

    /// Below the idle timeouts of common proxies.
    private static final long PROGRESS_NANOS = Duration.ofSeconds(15).toNanos();

    private static final Set<Integer> PASSING = Set.of(429, 503, 504);
    private static final byte[] LINE_FEED = {'\n'};

    private final OpenCall call;
    private final KeyWatch watch;
    private final boolean serverSent;
    private final boolean progress;
    private final Position start;
    private final List<Message> messages = new ArrayList<>();

    /// Where a watch begins.
    ///
    /// @param revision the first; 0 for the next one of the store
    /// @param skipped the events of that revision that the client has
    private record Position(long revision, long skipped) {}

    private RestWatch(
            OpenCall call, KeyWatch watch, boolean serverSent, boolean progress, Position start) {
        this.call = call;
        this.watch = watch;
        this.serverSent = serverSent;
        this.progress = progress;
        this.start = start;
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
        OpenCall.Started started = call.closeOnFailure(() -> call.watch(create.build()));
        var watch = new RestWatch(call, started.watch(), serverSent, progress, start);
        if (serverSent && start.revision() == 0) {
            watch.addProgress(started.revision());
        } else if (!keys.isReadable(start.revision(), caller)) {
            // The status says whether the watcher has missed what it may no longer read.
            boolean _ = call.closeOnFailure(watch::poll);
        }
        return CallSource.stream(call, serverSent ? EVENT_STREAM : "application/x-ndjson", watch)
                .with("leme-revision", Long.toString(started.revision()));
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
            call.await();
            boolean _ = poll();
            if (call.now() - reported >= PROGRESS_NANOS) {
                reported = call.now();
                call.progress(List.of(watch)).ifPresentOrElse(this::addProgress, this::addComment);
            }
        }
    }

    /// @return whether there is something to send
    private boolean poll() throws InterruptedException {
        switch (call.poll().map(OpenCall.Delivery::batch).orElse(null)) {
            case NextEvents.Events(var events, _) -> add(events);
            case NextEvents.Compacted(long revision) ->
                    throw ApiErrors.expired(
                            "the events before revision %d are gone; list the keys again"
                                    .formatted(revision));
            case null -> {}
        }
        return !messages.isEmpty();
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

    private void add(List<KeyEvent> events) throws InterruptedException {
        boolean previous = watch.request().getPrevKv();
        KeyEvent.Form form = previous ? KeyEvent.Form.JSON_WITH_PREVIOUS : KeyEvent.Form.JSON;
        call.reserve(
                KeyJson.encodingBytes(events.stream().flatMap(event -> event.unencoded(form))));

        long count = 0;
        for (int i = 0; i < events.size(); i++) {
            KeyEvent event = events.get(i);
            boolean last =
                    i + 1 == events.size() || events.get(i + 1).revision() > event.revision();
            count++;
            if (event.revision() > start.revision() || count > start.skipped()) {
                Message line = event.encoded(form, RestWatch::encode);
                messages.add(
                        serverSent
                                ? framed(
                                        "id: "
                                                + event.revision()
                                                + (last ? "" : "." + count)
                                                + "\n",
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
