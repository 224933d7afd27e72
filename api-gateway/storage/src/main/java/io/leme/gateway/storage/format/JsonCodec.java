package io.leme.gateway.storage.format;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.codec.ProtobufReader;
import io.leme.machinery.meta.GroupVersionKind;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The codec of kinds that are always written as JSON, and whose fields are not checked here.
/// Custom kinds are converted, pruned and given their defaults by their definitions, above the
/// storage.
final class JsonCodec implements ObjectCodec {
    private final GroupVersionKind kind;
    private final OpenSchema schema;
    private final OwnJson own;
    private final @Nullable ObjectCodec protobuf;

    /// @param protobuf reads the values that kube-apiserver writes; null if those are JSON too
    JsonCodec(GroupVersionKind kind, OpenSchema schema, @Nullable ObjectCodec protobuf) {
        this.protobuf = protobuf;
        this.kind = kind;
        this.schema = schema;
        this.own = new OwnJson("{\"kind\":\"%s\",\"apiVersion\":\"".formatted(kind.kind()), schema);
    }

    @Override
    public Content decode(byte[] plain) throws IOException {
        if (own.recognizes(plain)) {
            return new Content(plain, null, false);
        }
        if (protobuf != null && ProtobufReader.recognizes(plain)) {
            return new Content(protobuf.decode(plain).json(), null, false);
        }
        ObjectNode parsed = StoredKind.parse(plain);
        boolean mislabeled = StoredKind.isOther(parsed, kind);
        ObjectNode stored = StoredKind.corrected(parsed, kind);
        if (stored.path("metadata") instanceof ObjectNode metadata) {
            metadata.properties().removeIf(each -> each.getValue().isNull());
        }
        if (!UnknownFields.existIn(stored, schema)) {
            return Content.of(stored, null, mislabeled);
        }
        ObjectNode shown = UnknownFields.removedFrom(stored, schema);
        return Content.of(
                shown, new UnknownFields(stored, shown, schema, StorageEncoding.JSON), mislabeled);
    }

    @Override
    public Optional<byte[]> encode(
            ObjectNode object, byte[] json, @Nullable UnknownFields unknown) {
        return Optional.ofNullable(unknown)
                .map(fields -> JsonText.line(JsonText.compact(fields.addedTo(object))));
    }

    @Override
    public Optional<byte[]> encodeSmaller(ObjectNode object, @Nullable UnknownFields unknown) {
        return Optional.empty();
    }

    @Override
    public OwnJson ownJson() {
        return own;
    }
}
