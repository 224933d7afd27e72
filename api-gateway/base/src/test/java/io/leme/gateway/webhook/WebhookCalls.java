package io.leme.gateway.webhook;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.backend.SimulatedWebhook;
import java.time.Duration;

/// Calls the webhook of a `clientConfig` with an empty review.
public final class WebhookCalls {
    private WebhookCalls() {}

    public static ObjectNode post(
            ServiceResolver services, ObjectNode config, String query, Duration timeout)
            throws WebhookCallException, InterruptedException {
        var call =
                new SimulatedWebhook.Call(
                        "a", SimulatedWebhook.Phase.CONVERSION, config.objectNode(), timeout);
        return new ConfiguredWebhook(new WebhookConnections(services), config, 100)
                .post(call, query);
    }
}
