package io.leme.gateway.kind.rules;

import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.gateway.kind.validation.WebhookClientValidation;
import io.leme.machinery.meta.format.NameRules;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Webhook configurations: where each webhook is called, and the versions of the review that it
/// understands.
public final class WebhookConfigurationRules implements KindRules {
    private static final List<String> VERSIONS = List.of("v1", "v1beta1");

    @Override
    public void validate(ValidatedField configuration) {
        for (ValidatedField webhook : configuration.at("webhooks").elements()) {
            WebhookClientValidation.check(webhook.at("clientConfig"));
            versions(webhook.at("admissionReviewVersions"));
        }
    }

    private static void versions(ValidatedField versions) {
        if (versions.elements().isEmpty()) {
            versions.required("must specify one of " + String.join(", ", VERSIONS));
            return;
        }
        Set<String> seen = new HashSet<>();
        for (ValidatedField version : versions.elements()) {
            if (seen.add(version.text())) {
                version.validate(NameRules::dns1035Label);
            } else {
                version.invalid("duplicate version");
            }
        }
        if (VERSIONS.stream().noneMatch(seen::contains)) {
            versions.invalid("must include at least one of " + String.join(", ", VERSIONS));
        }
    }
}
