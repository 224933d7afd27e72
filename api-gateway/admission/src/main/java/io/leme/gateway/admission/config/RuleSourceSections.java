package io.leme.gateway.admission.config;

import io.leme.gateway.admission.config.AdmissionConfiguration.RuleSource;
import io.leme.gateway.config.BuiltInPlugin;
import io.leme.gateway.configfile.ConfigField;
import io.leme.gateway.kubeconfig.WebhookKubeconfig;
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

    private record Section(ConfigField kubeConfigFile, ConfigField staticManifestsDir) {}

    private RuleSourceSections() {}

    static RuleSource read(BuiltInPlugin plugin, ConfigField section, Features features) {
        String kind = KINDS.getOrDefault(plugin, "");
        Section read;
        if (kind.equals(WEBHOOKS) && section.at("kind").text().equals("WebhookAdmission")) {
            read = section.asKind(Section.class, "WebhookAdmission", List.of(VERSION + "alpha1"));
            refuse(read.staticManifestsDir);
        } else {
            read = section.asKind(Section.class, kind, List.of(VERSION));
        }
        if (!kind.equals(WEBHOOKS)) {
            refuse(read.kubeConfigFile);
        }
        ConfigField directory = read.staticManifestsDir;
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
                absolute(read.kubeConfigFile)
                        .map(WebhookKubeconfig::credentials)
                        .orElse(WebhookCredentials.NONE),
                manifests);
    }

    /// For a field that only the other kinds have.
    private static void refuse(ConfigField field) {
        if (!field.value().isMissingNode()) {
            field.forbidden("unknown field");
        }
    }

    private static Optional<Path> absolute(ConfigField field) {
        field.check(
                field.file().map(Path::isAbsolute).orElse(true), "must be an absolute file path");
        return field.file().filter(Path::isAbsolute);
    }
}
