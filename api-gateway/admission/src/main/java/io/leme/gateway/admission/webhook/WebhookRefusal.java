package io.leme.gateway.admission.webhook;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.ApiStatus;
import io.leme.machinery.meta.status.StatusCause;
import io.leme.machinery.meta.status.StatusDetails;
import java.util.List;

/// The error of a request that a webhook refuses: the status that the webhook has chosen, with its
/// name before the message.
final class WebhookRefusal {
    private static final int BAD_REQUEST = 400;

    private WebhookRefusal() {}

    /// @param status of the answer; may be absent
    static ApiException of(String webhook, JsonNode status) {
        String denied = "admission webhook \"" + webhook + "\" denied the request";
        String reason = status.path("reason").asText("");
        String message = status.path("message").asText("");
        String text =
                !message.isEmpty()
                        ? denied + ": " + message
                        : !reason.isEmpty()
                                ? denied + ": " + reason
                                : denied + " without explanation";
        int code = Math.max(status.path("code").asInt(0), BAD_REQUEST);
        return new ApiException(
                new ApiStatus(false, code, reason, text, details(status.path("details")), ""));
    }

    private static StatusDetails details(JsonNode details) {
        List<StatusCause> causes =
                details.path("causes")
                        .valueStream()
                        .map(each ->
                                new StatusCause(
                                        each.path("reason").asText(""),
                                        each.path("message").asText(""),
                                        each.path("field").asText("")))
                        .toList();
        return new StatusDetails(
                details.path("name").asText(""),
                details.path("group").asText(""),
                details.path("kind").asText(""),
                details.path("uid").asText(""),
                causes,
                details.path("retryAfterSeconds").asInt(0));
    }
}
