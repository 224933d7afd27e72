package io.leme.gateway.storage.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.storage.StoredForms;
import io.leme.gateway.storage.StoredType;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.codec.ObjectDecoder;
import io.leme.machinery.codec.ObjectMismatchException;
import io.leme.machinery.codec.ProtobufReader;
import io.leme.machinery.codec.ProtobufWriter;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.codec.schema.MessageSchema;
import io.leme.machinery.codec.schema.ZeroValues;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.option.FieldValidation;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The codec of a built-in kind, in both encodings and all versions in which it may be stored.
final class BuiltInCodec implements ObjectCodec {
    private final GroupVersionKind kind;
    private final StoredForms forms;
    private final MessageSchema schema;
    private final KindSchemas schemas;
    private final StorageEncoding encoding;
    private final ProtobufWriter writer;
    private final ProtobufReader reader;
    private final ObjectDecoder decoder;
    private final OwnJson own;

    /// @param encoding of values without unknown fields
    BuiltInCodec(
            StoredType type,
            MessageSchema schema,
            KindSchemas schemas,
            ProtobufWriter writer,
            StorageEncoding encoding) {
        this.kind = type.kind();
        this.forms = type.forms();
        this.schema = schema;
        this.schemas = schemas;
        this.encoding = encoding;
        this.writer = writer;
        this.reader = new ProtobufReader(schemas.builtIn());
        this.decoder = new ObjectDecoder(schemas);
        this.own =
                new OwnJson(
                        "{\"kind\":\"%s\",\"apiVersion\":\"%s\",\"metadata\":{"
                                .formatted(kind.kind(), kind.apiVersion()),
                        schema);
    }

    @Override
    public Content decode(byte[] plain) throws IOException {
        if (own.recognizes(plain)) {
            return new Content(plain, null, false);
        }
        if (ProtobufReader.recognizes(plain)) {
            return served(reader.readStored(plain, this::message), StorageEncoding.PROTOBUF, false);
        }
        ObjectNode parsed = StoredKind.parse(plain);
        boolean mislabeled = StoredKind.isOther(parsed, kind);
        if (mislabeled && !StoredKind.isScale(parsed)) {
            throw otherKind();
        }
        return served(StoredKind.corrected(parsed, kind), StorageEncoding.JSON, mislabeled);
    }

    private MessageSchema message(String apiVersion, String storedKind) throws IOException {
        if (!storedKind.equals(kind.kind())) {
            throw otherKind();
        }
        if (apiVersion.equals(kind.apiVersion())) {
            return schema;
        }
        return schemas.builtIn()
                .message(otherVersion(apiVersion).message().kind(storedKind))
                .orElseThrow(() -> unknownVersion(apiVersion));
    }

    /// @param read the tree of a value of this kind, in any version
    private Content served(ObjectNode read, StorageEncoding from, boolean mislabeled)
            throws IOException {
        ObjectNode stored = read;
        boolean outdated = mislabeled;
        String apiVersion = read.path("apiVersion").asText("");
        if (!apiVersion.equals(kind.apiVersion())) {
            StoredForms.OtherVersion version = otherVersion(apiVersion);
            stored = version.conversion().apply(read).put("apiVersion", kind.apiVersion());
            outdated |= version.outdated();
        }
        boolean hides = UnknownFields.existIn(stored, schema);
        ObjectNode shown = hides ? UnknownFields.removedFrom(stored, schema) : stored;
        if (from == StorageEncoding.JSON || !apiVersion.equals(kind.apiVersion())) {
            shown = normalized(shown, mislabeled);
        }
        forms.defaults().accept(shown);
        ZeroValues.fill(shown, schema);
        return Content.of(
                shown, hides ? new UnknownFields(stored, shown, schema, from) : null, outdated);
    }

    /// Gives a tree the form of a decoded request, so that writing it back changes nothing.
    ///
    /// @param lenient whether an earlier release wrote it, which accepted more scalar values
    private ObjectNode normalized(ObjectNode tree, boolean lenient) throws IOException {
        try {
            JsonNode accepted = lenient ? tree.deepCopy() : MissingNode.getInstance();
            return decoder.checkChanged(tree, accepted, kind, FieldValidation.IGNORE).object();
        } catch (ObjectMismatchException mismatch) {
            throw new IOException("a field has a value of the wrong type", mismatch);
        }
    }

    private StoredForms.OtherVersion otherVersion(String apiVersion) throws IOException {
        StoredForms.OtherVersion version = forms.versions().get(apiVersion);
        if (version == null) {
            throw unknownVersion(apiVersion);
        }
        return version;
    }

    private IOException unknownVersion(String apiVersion) {
        return new IOException(
                "no kind \"%s\" is registered for version \"%.100s\""
                        .formatted(kind.kind(), apiVersion.replaceAll("[^\\w./-]", "?")));
    }

    private IOException otherKind() {
        return new IOException("the value is not of kind " + kind.kind());
    }

    /// Unknown fields can be kept only in the encoding that they came in: one has their names, and
    /// the other their numbers.
    @Override
    public Optional<byte[]> encode(
            ObjectNode object, byte[] json, @Nullable UnknownFields unknown) {
        if (encodingFor(unknown) == StorageEncoding.PROTOBUF) {
            return Optional.of(writer.writeStored(text(object, unknown), schema));
        }
        return unknown == null && forms.written().isEmpty()
                ? Optional.empty()
                : Optional.of(JsonText.line(text(object, unknown)));
    }

    @Override
    public Optional<byte[]> encodeSmaller(ObjectNode object, @Nullable UnknownFields unknown) {
        return unknown == null
                        && encoding == StorageEncoding.JSON
                        && StorageFormat.hasProtobufValues(kind)
                ? Optional.of(writer.writeStored(text(object, null), schema))
                : Optional.empty();
    }

    private StorageEncoding encodingFor(@Nullable UnknownFields unknown) {
        return unknown == null ? encoding : unknown.encoding();
    }

    private byte[] text(ObjectNode object, @Nullable UnknownFields unknown) {
        ObjectNode whole = unknown == null ? object : unknown.addedTo(object);
        return JsonText.compact(forms.written().map(form -> form.apply(whole)).orElse(whole));
    }

    @Override
    public OwnJson ownJson() {
        return own;
    }
}
