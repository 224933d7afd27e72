package io.leme.gateway.admission.webhook;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.leme.gateway.admission.AdmissionExpressions;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.FailurePolicy;
import io.leme.gateway.admission.PermissionCheck;
import io.leme.gateway.admission.ReinvocationPolicy;
import io.leme.gateway.admission.match.MatchConditions;
import io.leme.gateway.admission.match.RequestSelector;
import io.leme.gateway.admission.match.RequestVariables;
import io.leme.gateway.webhook.ConfiguredWebhook;
import io.leme.gateway.webhook.WebhookConnections;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/// One webhook of a configuration.
///
/// @param configuration name of the object that contains it
/// @param name such as `validate.example.com`
/// @param selector the requests that it is about
/// @param failsOpen whether requests pass if the webhook can't be called
/// @param supportsDryRun whether it may be called for requests that write nothing
/// @param reinvoked whether it is called again if others have changed the object after it
/// @param reviewVersion `v1` or `v1beta1`, whichever the webhook names first
record AdmissionWebhook(
        String configuration,
        String name,
        ConfiguredWebhook client,
        RequestSelector selector,
        MatchConditions conditions,
        boolean failsOpen,
        boolean supportsDryRun,
        boolean reinvoked,
        String reviewVersion,
        Duration timeout) {
    private static final int DEFAULT_TIMEOUT_SECONDS = 10;
    private static final long MAX_ANSWER_BYTES = 16L * 1024 * 1024;

    static AdmissionWebhook of(
            String configuration,
            JsonNode webhook,
            WebhookConnections connections,
            AdmissionExpressions language) {
        String sideEffects = webhook.path("sideEffects").asText("");
        String reviewVersion =
                webhook.path("admissionReviewVersions")
                        .valueStream()
                        .map(each -> each.asText(""))
                        .filter(each -> each.equals("v1") || each.equals("v1beta1"))
                        .findFirst()
                        .orElse("v1beta1");
        return new AdmissionWebhook(
                configuration,
                webhook.path("name").asText(""),
                new ConfiguredWebhook(connections, webhook.path("clientConfig"), MAX_ANSWER_BYTES),
                RequestSelector.of(webhook.path("rules"), MissingNode.getInstance(), webhook),
                MatchConditions.compile(webhook.path("matchConditions"), language),
                FailurePolicy.IGNORE.is(webhook.path("failurePolicy")),
                sideEffects.equals("None") || sideEffects.equals("NoneOnDryRun"),
                ReinvocationPolicy.IF_NEEDED.is(webhook.path("reinvocationPolicy")),
                reviewVersion,
                Duration.ofSeconds(webhook.path("timeoutSeconds").asInt(DEFAULT_TIMEOUT_SECONDS)));
    }

    /// Returns the request as this webhook gets it; empty if it is not about the request.
    ///
    /// @throws io.leme.machinery.meta.status.ApiException Forbidden if a match condition fails and
    ///   the webhook fails closed
    Optional<RequestVariables> match(AdmissionRequest request, WebhookContext context) {
        Optional<RequestVariables> matched =
                selector.match(request, context.types(), context.lookup())
                        .map(type -> RequestVariables.of(request, type, context.types()));
        if (matched.isEmpty() || conditions.isEmpty()) {
            return matched;
        }
        Map<String, Object> variables = matched.get().forExpressions();
        variables.put(
                "authorizer",
                new PermissionCheck.OfUser(context.permissions(), request.requester()));
        return switch (conditions.evaluate(variables)) {
            case MatchConditions.Result.Matches _ -> matched;
            case MatchConditions.Result.Excludes _ -> Optional.empty();
            case MatchConditions.Result.Failed(String why) -> {
                if (failsOpen) {
                    yield Optional.empty();
                }
                throw request.forbidden(why);
            }
        };
    }
}
