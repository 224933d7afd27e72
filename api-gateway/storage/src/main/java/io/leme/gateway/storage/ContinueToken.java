package io.leme.gateway.storage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.codec.syntax.JsonSyntax;
import io.leme.machinery.meta.status.ApiErrors;
import java.io.IOException;
import java.util.Arrays;
import java.util.Base64;

/// The position after a page of a list, as an opaque text that clients send back for the next page.
///
/// The text is unpadded base64url of `{"v":"meta.k8s.io/v1","rv":N,"start":"name\u0000"}`, as in
/// kube-apiserver.
///
/// @param revision revision of the list, or [#NEWEST]
/// @param start first key of the next page, relative to the prefix of the list
public record ContinueToken(long revision, String start) {
    /// Continues with the current state, which may be inconsistent with the previous pages.
    public static final long NEWEST = -1;

    private static final String VERSION = "meta.k8s.io/v1";

    /// The token of the page after this key.
    public static ContinueToken after(long revision, String lastKey) {
        return new ContinueToken(revision, lastKey + "\0");
    }

    /// @throws io.leme.machinery.meta.status.ApiException BadRequest
    public static ContinueToken parse(String text) {
        ObjectNode json;
        try {
            json = read(Base64.getUrlDecoder().decode(text));
        } catch (IllegalArgumentException notBase64) {
            throw invalid(String.valueOf(notBase64.getMessage()));
        }

        if (!VERSION.equals(json.path("v").asText())) {
            throw invalid(
                    "server does not recognize this encoded version \""
                            + json.path("v").asText()
                            + "\"");
        }
        JsonNode revision = json.path("rv");
        String start = json.path("start").asText("");
        if (!revision.canConvertToLong() || revision.asLong() == 0 || revision.asLong() < NEWEST) {
            throw invalid("incorrect encoded start resourceVersion (version meta.k8s.io/v1)");
        }
        if (!isCleanPath(start)) {
            throw invalid("encoded start key empty or invalid (version meta.k8s.io/v1)");
        }
        return new ContinueToken(revision.asLong(), start);
    }

    /// Dots count only as a whole segment, because names such as `a..b` are valid for roles.
    private static boolean isCleanPath(String start) {
        return Arrays.stream(start.split("/", -1))
                .noneMatch(part -> part.isEmpty() || part.equals(".") || part.equals(".."));
    }

    private static ObjectNode read(byte[] json) {
        try {
            return JsonText.parseStored(json);
        } catch (IOException broken) {
            throw invalid(JsonSyntax.problem(json, broken));
        }
    }

    public String encode() {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        json.put("v", VERSION).put("rv", revision).put("start", start);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(JsonText.compact(json));
    }

    private static RuntimeException invalid(String why) {
        return ApiErrors.badRequest("invalid continue token: continue key is not valid: " + why);
    }
}
