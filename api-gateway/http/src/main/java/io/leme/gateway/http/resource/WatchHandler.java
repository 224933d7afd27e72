package io.leme.gateway.http.resource;

import io.leme.gateway.http.HttpField;
import io.leme.gateway.http.Message;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.request.NegotiatedMediaType;
import io.leme.gateway.http.request.NegotiatedMediaType.ResponseKind;
import io.leme.gateway.http.request.Representation;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.WatchSignal;
import io.leme.machinery.codec.BodyFormat;
import io.leme.machinery.codec.ProtobufWriter;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiStatus;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/// Streams changes of objects from a resource version on, as JSON lines or protobuf frames.
record WatchHandler(
        ProtobufWriter writer,
        ResponseEncoder responses,
        SharedEncodings encodings,
        InstantSource clock,
        WatchWriteInterval pace) {
    Reply handle(ResourceCall call) {
        NegotiatedMediaType negotiated = responses.accepted(call, ResponseKind.STREAM);
        WatchEventObject content = content(call, negotiated.representation());
        WatchEventEncoder events =
                negotiated.encoding() == BodyFormat.PROTOBUF
                        ? new ProtobufWatchEventEncoder(
                                content, writer, encodings.objects(negotiated))
                        : new JsonWatchEventEncoder(content, encodings.objects(negotiated));
        ListOptions options = options(call);
        ObjectWatch watch = call.resource().watch(call.namespace(), options);
        if (isCompressed(call, options)) {
            var gzip =
                    new GzipWatchEventEncoder(
                            events, change -> encodings.compressedEvents(negotiated, change));
            return stream(watch, gzip).markedGzip();
        }
        return stream(watch, events);
    }

    /// Only a watch list is compressed, and not over WebSocket.
    private static boolean isCompressed(ResourceCall call, ListOptions options) {
        return call.exchange().compressesWatchList()
                && options.sendInitialEvents().orElse(false)
                && options.allowWatchBookmarks()
                && call.request().header("upgrade").isEmpty();
    }

    private Reply stream(ObjectWatch watch, WatchEventEncoder events) {
        return new Reply.Stream(
                Reply.OK,
                List.of(new HttpField("content-type", events.mediaType())),
                new WatchSource(watch, events, pace));
    }

    private WatchEventObject content(ResourceCall call, Representation form) {
        return switch (form) {
            case Representation.Plain _ -> new WatchEventObject.Objects(call.definition());
            case Representation.Metadata(String version) -> new WatchEventObject.Metadata(version);
            case Representation.Table(String version) ->
                    new WatchEventObject.Rows(
                            new TableConverter(
                                    call.definition(),
                                    version,
                                    TableConverter.Included.of(call.request().query()),
                                    clock));
        };
    }

    /// The options of the watch. The deprecated path of a single object (`/watch/.../NAME`) selects
    /// it by name; an additional field selector must select the same name.
    private static ListOptions options(ResourceCall call) {
        ListOptions asked = ListOptions.forWatch(call.request().query());
        ListOptions options = call.exchange().watchTimeout().map(asked::orTimeout).orElse(asked);
        String name = call.info().name();
        if (name.isEmpty()) {
            return options;
        }
        if (options.fieldSelector().isEverything()) {
            return options.named(name);
        }
        if (!options.fieldSelector().requiredValue("metadata.name").equals(Optional.of(name))) {
            throw ApiErrors.badRequest("fieldSelector metadata.name doesn't match requested name");
        }
        return options;
    }

    /// Encodes watch events as length-prefixed protobuf messages: a small head, and the object,
    /// which all watchers share.
    ///
    /// @param recent objects in the form of `content`
    record ProtobufWatchEventEncoder(
            WatchEventObject content, ProtobufWriter writer, RecentEncodings recent)
            implements WatchEventEncoder {
        @Override
        public Message changed(WatchSignal.Changed changed) {
            byte[] object = recent.get(changed.object(), each -> writer.write(content.json(each)));
            return event(changed.type().name(), object);
        }

        @Override
        public Message bookmark(WatchSignal.Bookmark bookmark) {
            return event("BOOKMARK", writer.write(content.tree(bookmark)));
        }

        @Override
        public Message failed(ApiStatus status) {
            return event("ERROR", writer.write(status.toJson()));
        }

        @Override
        public boolean isShared() {
            return true;
        }

        @Override
        public String mediaType() {
            return "application/vnd.kubernetes.protobuf;stream=watch";
        }

        private static Message event(String type, byte[] object) {
            return Message.of(ProtobufWriter.writeEventHead(type, object.length), object);
        }
    }
}
