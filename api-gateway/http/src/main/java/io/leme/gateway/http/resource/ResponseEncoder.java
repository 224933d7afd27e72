package io.leme.gateway.http.resource;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.audit.RequestAudit;
import io.leme.gateway.http.HttpField;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.request.NegotiatedMediaType;
import io.leme.gateway.http.request.Representation;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.ResourceList;
import io.leme.gateway.registry.ScaleView;
import io.leme.machinery.audit.AuditLevel;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.BodyFormat;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.codec.ProtobufWriter;
import io.leme.machinery.codec.TreeCost;
import io.leme.machinery.codec.Yaml;
import io.leme.machinery.codec.text.IndentingStream;
import io.leme.machinery.memory.RequestMemory;
import io.leme.machinery.memory.TimeSlice;
import io.leme.machinery.meta.GroupVersionKind;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntSupplier;

/// Encodes objects and lists as replies, in the negotiated encoding and representation.
final class ResponseEncoder {

    /// Work on a smaller object is covered by the charge that every request has.
    private static final int SMALL_BYTES = 16 * 1024;

    private static final int MAX_CACHED_HEADERS = 1000;
    private static final int MAX_CACHED_HEADER_CHARS = 500;

    private final ProtobufWriter writer;
    private final SharedEncodings encodings;
    private final InstantSource clock;
    private final Map<Accept, NegotiatedMediaType> mediaTypes = new ConcurrentHashMap<>();
    private final EncodingCache items = new EncodingCache(Runtime.getRuntime().maxMemory() / 32);

    /// The key of a cached negotiation. Clients send few different `Accept` headers.
    private record Accept(String header, NegotiatedMediaType.ResponseKind kind, boolean protobuf) {}

    ResponseEncoder(ProtobufWriter writer, SharedEncodings encodings, InstantSource clock) {
        this.encodings = encodings;
        this.writer = writer;
        this.clock = clock;
    }

    /// Negotiates the media type of the response. Protobuf is not available for custom kinds, nor
    /// over WebSocket.
    NegotiatedMediaType accepted(ResourceCall call, NegotiatedMediaType.ResponseKind shape) {
        boolean hasProtobuf = !isCustom(call) && call.request().header("upgrade").isEmpty();
        var key = new Accept(call.request().header("accept"), shape, hasProtobuf);
        NegotiatedMediaType known = mediaTypes.get(key);
        if (known == null) {
            known = NegotiatedMediaType.negotiate(key.header(), shape, hasProtobuf);
            if (mediaTypes.size() >= MAX_CACHED_HEADERS) {
                mediaTypes.clear();
            }
            if (key.header().length() <= MAX_CACHED_HEADER_CHARS) {
                mediaTypes.put(key, known);
            }
        }
        return known;
    }

    private boolean isCustom(ResourceCall call) {
        return !writer.supports(call.definition().kind());
    }

    /// Encodes an object.
    Reply object(ResourceCall call, NegotiatedMediaType negotiated, int code, ApiObject object) {
        requireWorkspace(call, negotiated, List.of(object));
        return switch (negotiated.representation()) {
            case Representation.Plain _ when negotiated.encoding() == BodyFormat.PROTOBUF -> {
                auditOfResponse(call).ifPresent(audit -> audit.setResponseObject(object.json()));
                byte[] shared =
                        encodings
                                .objects(negotiated)
                                .get(object, each -> writer.write(each.json()));
                yield reply(code, negotiated, shared);
            }
            case Representation.Plain _ -> text(call, negotiated, code, object.json());
            case Representation.Metadata(String version) ->
                    text(call, negotiated, code, PartialObjectMetadata.json(object, version));
            case Representation.Table(String version) -> {
                ListDocument table =
                        table(call, version)
                                .table(TableConverter.metadata(object), List.of(object), items);
                auditOfResponse(call)
                        .ifPresent(
                                audit -> audit.setResponseList(List.of(object), table::writeJson));
                yield streamed(code, negotiated, content(call, negotiated, table));
            }
        };
    }

    /// Encodes the result of an update or patch.
    Reply written(ResourceCall call, NegotiatedMediaType negotiated, Resource.Written written) {
        return object(
                call, negotiated, written.created() ? Reply.CREATED : Reply.OK, written.object());
    }

    /// Encodes a JSON tree that is no object of the resource, such as a Status.
    Reply tree(ResourceCall call, NegotiatedMediaType negotiated, int code, ObjectNode tree) {
        call.exchange().audit().ifPresent(audit -> audit.setResponseObject(tree));
        return text(call, negotiated, code, JsonText.compact(tree));
    }

    /// Encodes a list.
    Reply list(ResourceCall call, NegotiatedMediaType negotiated, ResourceList list) {
        requireWorkspace(call, negotiated, list.items());
        auditOfResponse(call)
                .ifPresent(audit ->
                        audit.setResponseList(
                                list.items(), document(call, negotiated, list)::writeJson));
        boolean binary = negotiated.encoding() == BodyFormat.PROTOBUF;
        var protobuf = new ProtobufListEncoder(writer, items);
        StreamedBody.Content content =
                switch (negotiated.representation()) {
                    case Representation.Plain _ when binary ->
                            sharing(protobuf.objects(call.definition().kind(), list));
                    case Representation.Metadata(String version) when binary ->
                            sharing(protobuf.metadata(version, list));
                    case Representation.Plain _, Representation.Metadata _ ->
                            content(call, negotiated, document(call, negotiated, list));
                    case Representation.Table _ ->
                            sharing(content(call, negotiated, document(call, negotiated, list)));
                };
        return streamed(Reply.OK, negotiated, content);
    }

    private ListDocument document(
            ResourceCall call, NegotiatedMediaType negotiated, ResourceList list) {
        return switch (negotiated.representation()) {
            case Representation.Plain _ ->
                    ObjectListEncoder.document(call.definition(), list, isCustom(call));
            case Representation.Metadata(String version) ->
                    PartialObjectMetadata.document(list, version);
            case Representation.Table(String version) ->
                    table(call, version).table(ObjectListEncoder.metadata(list), list.all(), items);
        };
    }

    private static Optional<RequestAudit> auditOfResponse(ResourceCall call) {
        return ResourceAudit.at(AuditLevel.REQUEST_RESPONSE, call);
    }

    private StreamedBody.Content sharing(StreamedBody.Content content) {
        return out -> {
            items.join();
            try {
                content.writeTo(out);
            } finally {
                items.leave();
            }
        };
    }

    /// Charges a read for the work on its largest object. A write was charged for its response
    /// already.
    private static void requireWorkspace(
            ResourceCall call, NegotiatedMediaType negotiated, List<ApiObject> objects) {
        boolean copied =
                negotiated.representation() instanceof Representation.Plain
                        && negotiated.encoding() == BodyFormat.JSON;
        if (copied || !call.info().isReading()) {
            return;
        }
        objects.stream()
                .filter(object -> object.jsonLength() > SMALL_BYTES)
                .max(Comparator.comparingInt(ApiObject::jsonLength))
                .ifPresent(
                        largest -> RequestMemory.requireWorkspace(workspaceBytes(largest.json())));
    }

    /// A few copies of the text, and at worst one of the several trees that a write has.
    private static long workspaceBytes(byte[] json) {
        return 5L * json.length + TreeCost.ofJson(json) / 4;
    }

    private static StreamedBody.Content content(
            ResourceCall call, NegotiatedMediaType negotiated, ListDocument document) {
        if (negotiated.encoding() == BodyFormat.YAML) {
            return document::writeYaml;
        }
        return call.isPretty()
                ? out -> document.writeJson(new IndentingStream(out))
                : out -> {
                    document.writeJson(out);
                    out.write('\n');
                };
    }

    /// Streams indented forms, because they can be many times as long as the text.
    private Reply text(ResourceCall call, NegotiatedMediaType negotiated, int code, byte[] json) {
        auditOfResponse(call).ifPresent(audit -> audit.setResponseObject(json));
        return switch (negotiated.encoding()) {
            case JSON ->
                    call.isPretty()
                            ? streamed(
                                    code, negotiated, out -> new IndentingStream(out).write(json))
                            : reply(code, negotiated, JsonText.line(json));
            case YAML -> streamed(code, negotiated, out -> Yaml.write(json, out));
            case PROTOBUF -> reply(code, negotiated, writer.write(json));
        };
    }

    private static Reply streamed(
            int code, NegotiatedMediaType negotiated, StreamedBody.Content content) {
        return StreamedBody.reply(code, contentType(negotiated), content);
    }

    private TableConverter table(ResourceCall call, String version) {
        var included = TableConverter.Included.of(call.request().query());
        ResourceDefinition shown =
                call.info().subresource().equals("scale")
                        ? call.definition().withColumns(ScaleView.COLUMNS)
                        : call.definition();
        return new TableConverter(
                shown, version, included, call.exchange().tableClock().orElse(clock));
    }

    private static Reply reply(int code, NegotiatedMediaType negotiated, byte[] body) {
        return new Reply.Full(code, contentType(negotiated), body);
    }

    private static List<HttpField> contentType(NegotiatedMediaType negotiated) {
        return List.of(new HttpField("content-type", negotiated.encoding().mediaType()));
    }

    /// Encodes lists as protobuf in two passes, because the length of a list comes before its
    /// items. Objects remember their lengths, so the first pass encodes only those that are new.
    record ProtobufListEncoder(ProtobufWriter writer, EncodingCache cache) {
        StreamedBody.Content objects(GroupVersionKind kind, ResourceList list) {
            return content(
                    list.groupVersion().kind(list.listKind()),
                    list,
                    object -> writer.writeItem(kind, object.json()),
                    ApiObject::protobufBytes);
        }

        /// @param version of `meta.k8s.io`
        StreamedBody.Content metadata(String version, ResourceList list) {
            return content(
                    GroupVersionKind.of(PartialObjectMetadata.list(version)),
                    list,
                    object ->
                            writer.writeItem(
                                    PartialObjectMetadata.V1,
                                    PartialObjectMetadata.json(object, version)),
                    ApiObject::metadataProtobufBytes);
        }

        private StreamedBody.Content content(
                GroupVersionKind listKind,
                ResourceList list,
                Function<ApiObject, byte[]> item,
                BiFunction<ApiObject, IntSupplier, Integer> length) {
            var slice = new TimeSlice();
            long itemBytes = 0;
            for (ApiObject object : list.all()) {
                itemBytes += length.apply(object, () -> item.apply(object).length);
                slice.check();
            }
            byte[] head =
                    writer.writeListHead(listKind, ObjectListEncoder.metadata(list), itemBytes);
            return out -> {
                out.write(head);
                for (ApiObject object : list.all()) {
                    out.write(cache.get(object, listKind, () -> item.apply(object)));
                }
            };
        }
    }
}
