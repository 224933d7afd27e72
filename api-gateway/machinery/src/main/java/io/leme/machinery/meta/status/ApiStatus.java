package io.leme.machinery.meta.status;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.JsonFields;
import java.util.List;

/// A Kubernetes `Status` (`v1`): the body of every error and of a completed delete.
///
/// @param success whether `status` is `Success`, not `Failure`
/// @param code HTTP status code
/// @param reason text of the `reason` field; empty for successes and unknown errors
/// @param message for people; `kubectl` prints it after the reason
/// @param details for programs
/// @param continueToken value of `metadata.continue`; empty unless an expired list can be continued
public record ApiStatus(
        boolean success,
        int code,
        String reason,
        String message,
        StatusDetails details,
        String continueToken) {

    /// Reasons whose details are there even if they are empty.
    private static final List<String> SHOWN_EMPTY =
            List.of(
                    StatusReason.INVALID.text(),
                    StatusReason.METHOD_NOT_ALLOWED.text(),
                    StatusReason.FORBIDDEN.text());

    public ApiStatus {
        message = ErrorLimits.message(message);
    }

    public static ApiStatus failure(StatusReason reason, String message, StatusDetails details) {
        return new ApiStatus(false, reason.code(), reason.text(), message, details, "");
    }

    public static ApiStatus success(StatusDetails details) {
        return new ApiStatus(true, 200, "", "", details, "");
    }

    public ApiStatus withContinueToken(String token) {
        return new ApiStatus(success, code, reason, message, details, token);
    }

    /// The JSON body; a new tree on each call.
    public ObjectNode toJson() {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        json.put("kind", "Status").put("apiVersion", "v1");
        ObjectNode metadata = json.putObject("metadata");
        JsonFields.putUnlessEmpty(metadata, "continue", continueToken);
        json.put("status", success ? "Success" : "Failure");
        JsonFields.putUnlessEmpty(json, "message", message);
        JsonFields.putUnlessEmpty(json, "reason", reason);
        if (!details.equals(StatusDetails.NONE) || SHOWN_EMPTY.contains(reason)) {
            json.set("details", detailsJson());
        }
        if (!success) {
            json.put("code", code);
        }
        return json;
    }

    private ObjectNode detailsJson() {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        JsonFields.putUnlessEmpty(json, "name", details.name());
        JsonFields.putUnlessEmpty(json, "group", details.group());
        JsonFields.putUnlessEmpty(json, "kind", details.kind());
        JsonFields.putUnlessEmpty(json, "uid", details.uid());
        if (!details.causes().isEmpty()) {
            var causes = json.putArray("causes");
            for (StatusCause cause : details.causes()) {
                ObjectNode one = causes.addObject();
                JsonFields.putUnlessEmpty(one, "reason", cause.reason());
                JsonFields.putUnlessEmpty(one, "message", cause.message());
                JsonFields.putUnlessEmpty(one, "field", cause.field());
            }
        }
        if (details.retryAfterSeconds() > 0) {
            json.put("retryAfterSeconds", details.retryAfterSeconds());
        }
        return json;
    }
}
