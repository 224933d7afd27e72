package io.leme.machinery.backend;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.Duration;

/// Answers reviews in the place of a container.
@FunctionalInterface
public interface SimulatedWebhook {
    /// The name of each conversion webhook, which has none in Kubernetes.
    String CONVERSION_NAME = "conversion";

    /// The kinds of webhooks.
    enum Phase {
        MUTATION,
        VALIDATION,
        CONVERSION
    }

    /// @param name of the webhook
    /// @param review an `AdmissionReview` or a `ConversionReview`; not to be changed
    record Call(String name, Phase phase, ObjectNode review, Duration timeout) {}

    /// @return the review with its `response`
    /// @throws IOException if the call is to fail; `HttpTimeoutException` after its timeout
    ObjectNode answer(Call call) throws IOException, InterruptedException;
}
