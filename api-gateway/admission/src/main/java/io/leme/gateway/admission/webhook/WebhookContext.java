package io.leme.gateway.admission.webhook;

import io.leme.gateway.admission.AdmissionExpressions;
import io.leme.gateway.admission.ObjectLookup;
import io.leme.gateway.admission.PermissionCheck;
import io.leme.gateway.admission.ServedTypes;
import io.leme.gateway.telemetry.AdmissionMetrics;
import io.leme.gateway.webhook.WebhookConnections;
import java.util.random.RandomGenerator;

/// The dependencies that the webhooks of one plugin share.
///
/// @param lookup finds namespaces
/// @param language of match conditions
/// @param permissions the `authorizer` of match conditions
/// @param random for the uids of reviews; thread-safe
public record WebhookContext(
        ObjectLookup lookup,
        ServedTypes types,
        AdmissionExpressions language,
        PermissionCheck permissions,
        WebhookConnections connections,
        AdmissionMetrics metrics,
        RandomGenerator random) {}
