package io.leme.gateway.server.access;

import io.leme.gateway.config.BuiltInPlugin;
import io.leme.gateway.server.access.AdmissionConfiguration.RuleSource;
import io.leme.gateway.webhook.WebhookCredentials;
import io.leme.machinery.meta.release.FeatureGate;
import io.leme.machinery.meta.release.Features;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Reads the configurations of the admission plugins for webhooks and policies.
final class RuleSourceSections {
    private static final String WEBHOOKS = "WebhookAdmissionConfiguration";
    private static final String VERSION = "apiserver.config.k8s.io/v1";
    private static final String KUBECONFIG = "kubeConfigFile";
    private static final String MANIFESTS = "staticManifestsDir";

    static final Map<BuiltInPlugin, String> KINDS =
            Map.of(
                    BuiltInPlugin.MUTATING_WEBHOOK,
                    WEBHOOKS,
                    BuiltInPlugin.VALIDATING_WEBHOOK,
                    WEBHOOKS,
                    BuiltInPlugin.MUTATING_POLICY,
                    "MutatingAdmissionPolicyConfiguration",
                    BuiltInPlugin.VALIDATING_POLICY,
                    "ValidatingAdmissionPolicyConfiguration");

    private RuleSourceSections() {}

    static RuleSource read(BuiltInPlugin plugin, ConfigField section, Features features) {
        String kind = KINDS.getOrDefault(plugin, "");
        if (!kind.equals(WEBHOOKS)) {
            AdmissionFile.typed(section, kind, List.of(VERSION), MANIFESTS);
        } else if (section.at("kind").text().equals("WebhookAdmission")) {
            AdmissionFile.typed(
                    section, "WebhookAdmission", List.of(VERSION + "alpha1"), KUBECONFIG);
        } else {
            AdmissionFile.typed(section, kind, List.of(VERSION), KUBECONFIG, MANIFESTS);
        }
        ConfigField directory = section.at(MANIFESTS);
        Optional<Path> manifests = absolute(directory);
        if (directory.hasText()
                && !features.enabled(FeatureGate.MANIFEST_BASED_ADMISSION_CONTROL_CONFIG)) {
            directory.forbidden("requires the feature gate ManifestBasedAdmissionControlConfig");
        } else if (directory.hasText()
                && plugin == BuiltInPlugin.MUTATING_POLICY
                && !features.enabled(FeatureGate.MUTATING_ADMISSION_POLICY)) {
            directory.forbidden("requires the feature gate MutatingAdmissionPolicy");
        } else if (manifests.isPresent() && !Files.isDirectory(manifests.get())) {
            directory.invalid("must be a directory");
        }
        return new RuleSource(
                absolute(section.at(KUBECONFIG))
                        .map(WebhookKubeconfig::credentials)
                        .orElse(WebhookCredentials.NONE),
                manifests);
    }

    private static Optional<Path> absolute(ConfigField field) {
        Optional<Path> path = AdmissionFile.path(field);
        if (path.isPresent() && !path.get().isAbsolute()) {
            field.invalid("must be an absolute file path");
        }
        return path.filter(Path::isAbsolute);
    }
}
