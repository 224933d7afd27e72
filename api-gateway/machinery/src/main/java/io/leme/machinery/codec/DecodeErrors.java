package io.leme.machinery.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.syntax.JsonSyntax;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.FieldError;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;

/// The error texts of Kubernetes' decoder.
final class DecodeErrors {
    /// The Go type into which Kubernetes reads the type of an object.
    static final String TYPE_FIELDS =
            "struct { APIVersion string \"json:\\\"apiVersion,omitempty\\\"\";"
                    + " Kind string \"json:\\\"kind,omitempty\\\"\" }";

    private static final int SUMMARY_BYTES = 30;

    private DecodeErrors() {}

    /// The kind was read, but the body does not fit it.
    static ApiException cannotBeHandled(
            GroupVersionKind actual, GroupVersionKind expected, String why) {
        return ApiErrors.badRequest(
                "%s in version \"%s\" cannot be handled as a %s: %s"
                        .formatted(actual.kind(), actual.version(), expected.kind(), why));
    }

    /// The kind could not be read.
    static ApiException unrecognized(GroupVersionKind expected, String why, byte[] body) {
        return ApiErrors.badRequest(
                "the object provided is unrecognized (must be of type %s): %s (%s)"
                        .formatted(expected.kind(), why, summary(body)));
    }

    static ObjectMismatchException notRegistered(GroupVersionKind actual) {
        return new ObjectMismatchException(actual, noKind(actual));
    }

    /// The kind is not one of the request options.
    static ApiException notOptions(GroupVersionKind actual) {
        return ApiErrors.badRequest(noKind(actual));
    }

    private static String noKind(GroupVersionKind kind) {
        return """
        no kind "%s" is registered for version "%s" in scheme "pkg/runtime/scheme.go:111"\
        """
                .formatted(kind.kind(), kind.apiVersion());
    }

    static ApiException otherVersion(GroupVersionKind actual, GroupVersionKind expected) {
        return ApiErrors.badRequest(
                "the API version in the data (%s) does not match the expected API version (%s)"
                        .formatted(actual.apiVersion(), expected.apiVersion()));
    }

    /// The configuration of a server-side apply is of another kind or version.
    static ApiException notConfiguration(GroupVersionKind actual) {
        return ApiErrors.badRequest("invalid object type: " + type(actual));
    }

    /// The configuration of a server-side apply has an unknown field, or one of a wrong type.
    static ApiException notTyped(ObjectNode object, String problem) {
        return ApiErrors.unknown(
                "failed to create typed patch object (" + identity(object) + "): " + problem);
    }

    /// The configuration of a server-side apply has a value that can't be parsed, such as a time.
    static ApiException notConverted(ObjectNode object, String problem) {
        return ApiErrors.unknown(
                "failed to convert new object (%s) to proper version: ".formatted(identity(object))
                        + "unable to convert unstructured object to %s: %s"
                                .formatted(type(GroupVersionKind.of(object)), problem));
    }

    private static String identity(ObjectNode object) {
        return "%s/%s; %s"
                .formatted(
                        object.at("/metadata/namespace").asText(""),
                        object.at("/metadata/name").asText(""),
                        type(GroupVersionKind.of(object)));
    }

    private static String type(GroupVersionKind kind) {
        return kind.group() + "/" + kind.version() + ", Kind=" + kind.kind();
    }

    /// The body of a custom kind has another type than the path, or none.
    static ApiException otherCustomType(ObjectNode object, GroupVersionKind expected, byte[] body) {
        GroupVersionKind actual = GroupVersionKind.of(object);
        if (actual.kind().isEmpty()) {
            return unrecognized(
                    expected,
                    "Object 'Kind' is missing in '%s'"
                            .formatted(new String(body, StandardCharsets.UTF_8)),
                    body);
        }
        if (!actual.groupVersion().equals(expected.groupVersion())) {
            return otherVersion(actual, expected);
        }
        return ApiErrors.invalid(
                actual.groupKind(),
                object.at("/metadata/name").asText(""),
                List.of(FieldError.invalid("kind", actual.kind(), "must be " + expected.kind())));
    }

    /// The configuration of a server-side apply can't be read.
    static ApiException notYaml(String step, String why) {
        return ApiErrors.badRequest(
                "error " + step + " patch: error converting YAML to JSON: " + why);
    }

    static ApiException notMapping(JsonNode configuration) {
        return ApiErrors.badRequest(
                "error decoding patch: error unmarshaling JSON: while decoding JSON: "
                        + JsonSyntax.wrongType(configuration, "map[string]interface {}"));
    }

    /// The first bytes, in hexadecimal unless they begin a JSON object.
    static String summary(byte[] body) {
        if (body.length == 0) {
            return "<empty>";
        }
        int length = Math.min(body.length, SUMMARY_BYTES);
        String shown =
                body[0] == '{'
                        ? new String(body, 0, length, StandardCharsets.UTF_8)
                        : HexFormat.of().formatHex(body, 0, length);
        return length < body.length ? shown + " ..." : shown;
    }
}
