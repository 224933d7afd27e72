package io.leme.gateway.admission.webhook;

import io.leme.gateway.admission.AdmissionFixture;
import io.leme.gateway.admission.OnlyPods;
import io.leme.gateway.admission.plugin.LimitRanger;
import io.leme.gateway.cel.RequestExpressions;
import io.leme.gateway.telemetry.AdmissionMetrics;
import io.leme.gateway.telemetry.RequestMetrics;
import io.leme.gateway.webhook.NoServices;
import io.leme.gateway.webhook.WebhookConnections;
import java.io.IOException;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;

/// Sets up the mutating and validating webhook plugins, and a server that answers their calls.
abstract class WebhookFixture extends AdmissionFixture {
    final RequestMetrics metrics = new RequestMetrics(() -> 0);
    private final WebhookContext context =
            new WebhookContext(
                    lookup,
                    types,
                    new RequestExpressions(() -> 0),
                    new OnlyPods(),
                    new WebhookConnections(new NoServices()),
                    new AdmissionMetrics(metrics),
                    new Random(7));
    final MutatingWebhooks mutating = new MutatingWebhooks(context);
    final ValidatingWebhooks validating = new ValidatingWebhooks(context);
    @AutoClose ReviewServer server;

    @BeforeEach
    void start() throws IOException {
        server = new ReviewServer();
        use(new LimitRanger(lookup), mutating, validating);
    }
}
