package io.leme.gateway.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.codec.syntax.JsonSyntax;
import io.leme.gateway.meta.GroupVersionKind;
import io.leme.gateway.meta.status.ApiErrors;
import io.leme.gateway.meta.status.ApiException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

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
                actual.kind()
                        + " in version \""
                        + actual.version()
                        + "\" cannot be handled as a "
                        + expected.kind()
                        + ": "
                        + why);
    }

    /// The kind could not be read.
    static ApiException unrecognized(GroupVersionKind expected, String why, byte[] body) {
        return ApiErrors.badRequest(
                "the object provided is unrecognized (must be of type "
                        + expected.kind()
                        + "): "
                        + why
                        + " ("
                        + summary(body)
                        + ")");
    }

    static ObjectMismatchException notRegistered(GroupVersionKind actual) {
        return new ObjectMismatchException(
                actual,
                "no kind \""
                        + actual.kind()
                        + "\" is registered for version \""
                        + actual.apiVersion()
                        + "\" in scheme \"pkg/runtime/scheme.go:111\"");
    }

    /// The kind is not one of the request options.
    static ApiException notOptions(GroupVersionKind actual) {
        return ApiErrors.badRequest(
                "no kind \""
                        + actual.kind()
                        + "\" is registered for version \""
                        + actual.apiVersion()
                        + "\" in scheme \"pkg/runtime/scheme.go:111\"");
    }

    static ApiException otherVersion(GroupVersionKind actual, GroupVersionKind expected) {
        return ApiErrors.badRequest(
                "the API version in the data ("
                        + actual.apiVersion()
                        + ") does not match the expected API version ("
                        + expected.apiVersion()
                        + ")");
    }

    /// The configuration of a server-side apply is of another kind or version.
    static ApiException notConfiguration(GroupVersionKind actual) {
        return ApiErrors.badRequest(
                "invalid object type: %s/%s, Kind=%s"
                        .formatted(actual.group(), actual.version(), actual.kind()));
    }

    /// The configuration of a server-side apply has a field that the kind does not have.
    static ApiException notDeclared(ObjectNode object, GroupVersionKind kind, String path) {
        JsonNode metadata = object.path("metadata");
        return ApiErrors.unknown(
                ("failed to create typed patch object (%s/%s; %s, Kind=%s): .%s: field not declared"
                                + " in schema")
                        .formatted(
                                metadata.path("namespace").asText(""),
                                metadata.path("name").asText(""),
                                kind.group() + "/" + kind.version(),
                                kind.kind(),
                                path));
    }

    /// The configuration of a server-side apply can't be read.
    static ApiException notYaml(String step, String why) {
        return ApiErrors.badRequest(
                "error " + step + " YAML: error converting YAML to JSON: " + why);
    }

    static ApiException notMapping(JsonNode configuration) {
        return ApiErrors.badRequest(
                "error decoding YAML: error unmarshaling JSON: while decoding JSON: "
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
