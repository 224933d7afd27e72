package io.leme.machinery.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.codec.schema.ObjectSchema;
import io.leme.machinery.codec.schema.ZeroValues;
import io.leme.machinery.codec.syntax.TreeReader;
import io.leme.machinery.codec.syntax.YamlErrors;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.option.FieldValidation;
import io.leme.machinery.meta.release.Features;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/// Decodes request bodies into object trees.
public final class ObjectDecoder {
    private static final GroupVersionKind DELETE_OPTIONS =
            new GroupVersionKind("meta.k8s.io", "v1", "DeleteOptions");
    private static final GroupVersionKind EVICTION =
            new GroupVersionKind("policy", "v1", "Eviction");
    private static final GroupVersionKind BETA_EVICTION =
            new GroupVersionKind("policy", "v1beta1", "Eviction");
    private static final JsonNode NOT_STORED = MissingNode.getInstance();
    private static final List<String> ENVELOPE = List.of("kind", "apiVersion", "metadata");
    private static final TextBodyReader TEXTS = new TextBodyReader();

    private final KindSchemas schemas;
    private final ProtobufReader protobuf;

    /// For built-in and custom kinds; only built-in kinds have a protobuf form.
    public ObjectDecoder(KindSchemas schemas) {
        this.schemas = schemas;
        this.protobuf = new ProtobufReader(schemas.builtIn());
    }

    /// The release that is served, with its feature gates.
    public Features features() {
        return schemas.features();
    }

    /// Adds the fields that kube-apiserver always writes to a decoded object.
    public void fillZeroValues(ObjectNode object) {
        schemas.find(GroupVersionKind.of(object))
                .ifPresent(schema -> ZeroValues.fill(object, schema));
    }

    /// Decodes the body of a create or update.
    ///
    /// @param expected kind of the written resource; replaces an absent `apiVersion` or `kind` of a
    ///   built-in kind
    /// @param validation treatment of unknown and duplicate fields
    /// @throws io.leme.machinery.meta.status.ApiException BadRequest, with the text of Kubernetes'
    ///   decoder
    public DecodedObject decode(
            BodyFormat format, byte[] body, GroupVersionKind expected, FieldValidation validation) {
        try {
            if (format == BodyFormat.PROTOBUF) {
                ObjectNode object = protobuf.read(body, expected);
                requireKind(GroupVersionKind.of(object), expected);
                return new DecodedObject(ordered(object), List.of());
            }
            return withoutZeros(decodeText(format, body, expected, validation), expected);
        } catch (ObjectMismatchException mismatch) {
            throw DecodeErrors.cannotBeHandled(mismatch.actual(), expected, mismatch.reason());
        }
    }

    /// The configuration of a server-side apply as [#decodeConfiguration] reads it, unchecked.
    public static JsonNode readConfiguration(byte[] body) throws IOException {
        return TEXTS.readYaml(body).tree();
    }

    /// Decodes the configuration of a server-side apply: YAML, which includes JSON. Zero values are
    /// kept, because the applier owns every field that it names. For the same reason unknown fields
    /// are refused, whatever the validation. Quantities stay as they are written, because
    /// Kubernetes compares their texts when it looks for conflicts.
    ///
    /// @throws io.leme.machinery.meta.status.ApiException BadRequest, or for a wrong field one with
    ///   code 500, as in Kubernetes
    public DecodedObject decodeConfiguration(
            byte[] body, GroupVersionKind expected, FieldValidation validation) {
        TreeReader.Read read;
        try {
            read = TEXTS.readConfiguration(body);
        } catch (IOException broken) {
            throw DecodeErrors.notYaml("decoding", String.valueOf(broken.getMessage()));
        }
        if (!(read.tree() instanceof ObjectNode object)) {
            throw DecodeErrors.notMapping(read.tree());
        }
        if (!GroupVersionKind.of(object).equals(expected)) {
            throw DecodeErrors.notConfiguration(GroupVersionKind.of(object));
        }
        try {
            List<String> unknown =
                    prune(object, expected, SchemaPruning.ofConfiguration(schemas.settled()));
            if (!unknown.isEmpty()) {
                throw DecodeErrors.notTyped(
                        object, "." + unknown.getFirst() + ": field not declared in schema");
            }
            if (validation == FieldValidation.STRICT && !read.problems().isEmpty()) {
                throw DecodeErrors.notYaml(
                        "strict decoding", YamlErrors.duplicates(read.problems()));
            }
            return reported(object, new FieldProblems(read.problems(), List.of()), validation);
        } catch (ObjectMismatchException mismatch) {
            throw schemas.find(expected)
                    .flatMap(schema -> ConfigurationTypeCheck.firstProblem(object, schema))
                    .map(problem -> DecodeErrors.notTyped(object, problem))
                    .orElseGet(() -> DecodeErrors.notConverted(object, mismatch.reason()));
        }
    }

    private DecodedObject decodeText(
            BodyFormat format, byte[] body, GroupVersionKind expected, FieldValidation validation) {
        TreeReader.Read read = TEXTS.readTree(format, body, expected);
        ObjectNode object = TextBodyReader.asObject(read, expected, body);
        if (!GroupVersionKind.of(object).equals(expected)) {
            if (isCustom(expected)) {
                throw DecodeErrors.otherCustomType(object, expected, body);
            }
            fillEnvelope(object, expected);
            convertBetaEviction(object, expected);
            requireKind(GroupVersionKind.of(object), expected);
        }
        List<String> unknown =
                prune(object, expected, SchemaPruning.ofObject(NOT_STORED, schemas.settled()));
        boolean inOrder = !unknown.isEmpty() && format == BodyFormat.JSON && !isCustom(expected);
        return reported(
                object,
                inOrder
                        ? TEXTS.inOrder(body, read.problems(), unknown)
                        : FieldProblems.sorted(format, read.problems(), unknown),
                validation);
    }

    private boolean isCustom(GroupVersionKind kind) {
        return schemas.find(kind).flatMap(ObjectSchema::openApi).isPresent();
    }

    /// Checks a tree that is not a request body, such as the result of a patch, by the same rules.
    ///
    /// @param object owned by the decoder from now on
    /// @throws ObjectMismatchException when it breaks them
    public DecodedObject check(
            ObjectNode object, GroupVersionKind expected, FieldValidation validation) {
        return checkChanged(object, NOT_STORED, expected, validation);
    }

    /// Like [#check], for a tree that was made from a stored object. A value that this object has
    /// already is not refused, because earlier releases stored some that Go can't decode, such as
    /// base64 without padding, and the rest of such an object must stay patchable.
    public DecodedObject checkChanged(
            ObjectNode object,
            JsonNode stored,
            GroupVersionKind expected,
            FieldValidation validation) {
        fillEnvelope(object, expected);
        requireKind(GroupVersionKind.of(object), expected);
        return withoutZeros(pruned(object, stored, expected, validation), expected);
    }

    /// Like [#checkChanged], for the result of a server-side apply.
    public ObjectNode checkApplied(ObjectNode object, JsonNode stored, GroupVersionKind expected) {
        fillEnvelope(object, expected);
        requireKind(GroupVersionKind.of(object), expected);
        prune(object, expected, SchemaPruning.ofApplied(stored, schemas.settled()));
        return withoutZeros(new DecodedObject(ordered(object), List.of()), expected).object();
    }

    private DecodedObject withoutZeros(DecodedObject decoded, GroupVersionKind kind) {
        schemas.find(kind)
                .ifPresent(schema -> schemas.zeroFields().removeFrom(decoded.object(), schema));
        return decoded;
    }

    /// Decodes the body of a delete: `DeleteOptions` of any group and version. Unknown fields are
    /// dropped.
    ///
    /// @throws io.leme.machinery.meta.status.ApiException BadRequest
    public ObjectNode decodeDeleteOptions(BodyFormat format, byte[] body) {
        if (format == BodyFormat.PROTOBUF) {
            return protobuf.readAs(body, DELETE_OPTIONS);
        }

        TreeReader.Read read = TEXTS.readTree(format, body, DELETE_OPTIONS);
        ObjectNode object = TextBodyReader.asObject(read, DELETE_OPTIONS, body);
        String kind = object.path("kind").asText("");
        if (!kind.isEmpty() && !kind.equals(DELETE_OPTIONS.kind())) {
            throw DecodeErrors.notOptions(GroupVersionKind.of(object));
        }
        try {
            return pruned(object, NOT_STORED, DELETE_OPTIONS, FieldValidation.IGNORE).object();
        } catch (ObjectMismatchException mismatch) {
            throw DecodeErrors.cannotBeHandled(
                    mismatch.actual(), DELETE_OPTIONS, mismatch.reason());
        }
    }

    private DecodedObject pruned(
            ObjectNode object,
            JsonNode stored,
            GroupVersionKind expected,
            FieldValidation validation) {
        List<String> unknown =
                prune(object, expected, SchemaPruning.ofObject(stored, schemas.settled()));
        return reported(
                object, FieldProblems.sorted(BodyFormat.JSON, List.of(), unknown), validation);
    }

    /// Removes the fields that the schema does not have.
    ///
    /// @return their paths
    private List<String> prune(
            ObjectNode object, GroupVersionKind expected, SchemaPruning pruning) {
        Optional<ObjectSchema> schema = schemas.find(expected);
        if (schema.isEmpty()) {
            return List.of();
        }

        try {
            pruning.prune(object, schema.get());
        } catch (SchemaPruning.MistypedException mistyped) {
            throw new ObjectMismatchException(
                    GroupVersionKind.of(object), String.valueOf(mistyped.getMessage()));
        }
        schema.get()
                .openApi()
                .ifPresent(openApi ->
                        CustomValues.normalize(
                                object,
                                pruning.keepsCustomNulls() ? MissingNode.getInstance() : openApi,
                                schemas.settled()));
        return pruning.unknown();
    }

    private static DecodedObject reported(
            ObjectNode object, FieldProblems problems, FieldValidation validation) {
        return new DecodedObject(ordered(object), problems.warnings(object, validation));
    }

    private static void fillEnvelope(ObjectNode object, GroupVersionKind expected) {
        if (object.path("kind").asText("").isEmpty()) {
            object.put("kind", expected.kind());
        }
        if (object.path("apiVersion").asText("").isEmpty()) {
            object.put("apiVersion", expected.apiVersion());
        }
    }

    /// Kubernetes still accepts that version, which older kubectls send. It has the same fields.
    private static void convertBetaEviction(ObjectNode object, GroupVersionKind expected) {
        if (expected.equals(EVICTION) && GroupVersionKind.of(object).equals(BETA_EVICTION)) {
            object.put("apiVersion", EVICTION.apiVersion());
        }
    }

    private void requireKind(GroupVersionKind actual, GroupVersionKind expected) {
        if (actual.equals(expected)) {
            return;
        }
        boolean isStatus = actual.equals(new GroupVersionKind("", "v1", "Status"));
        if (!isStatus && schemas.find(actual).isEmpty()) {
            throw DecodeErrors.notRegistered(actual);
        }
        // Kubernetes compares versions only after a conversion, which these two kinds lack.
        if (!isStatus
                && !actual.kind().equals("Scale")
                && !actual.groupVersion().equals(expected.groupVersion())) {
            throw DecodeErrors.otherVersion(actual, expected);
        }

        throw new ObjectMismatchException(
                actual,
                "converting (%s.%s) to (%s.%s): unknown conversion"
                        .formatted(
                                actual.version(),
                                actual.kind(),
                                expected.group().isEmpty()
                                        ? "core"
                                        : expected.group().split("\\.", 2)[0],
                                expected.kind()));
    }

    /// Puts `kind`, `apiVersion` and `metadata` first and keeps the order of the other fields.
    private static ObjectNode ordered(ObjectNode object) {
        if (isOrdered(object.fieldNames())) {
            return object;
        }
        ObjectNode ordered = JsonNodeFactory.instance.objectNode();
        for (String name : ENVELOPE) {
            if (object.has(name)) {
                ordered.set(name, object.get(name));
            }
        }
        return ordered.setAll(object);
    }

    private static boolean isOrdered(Iterator<String> names) {
        for (String first : ENVELOPE) {
            if (!names.hasNext() || !names.next().equals(first)) {
                return false;
            }
        }
        return true;
    }
}
