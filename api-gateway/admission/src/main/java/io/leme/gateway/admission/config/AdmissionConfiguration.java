package io.leme.gateway.admission.config;

import io.leme.gateway.admission.plugin.EventRateLimit;
import io.leme.gateway.admission.plugin.ImagePolicyWebhook;
import io.leme.gateway.admission.plugin.LimitedResources;
import io.leme.gateway.admission.plugin.PodTolerationRestriction.ClusterTolerations;
import io.leme.gateway.admission.podsecurity.PodSecurityConfiguration;
import io.leme.gateway.config.AdmissionSettings;
import io.leme.gateway.config.BuiltInPlugin;
import io.leme.gateway.webhook.WebhookCredentials;
import io.leme.machinery.meta.release.Features;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The configuration of the admission plugins that are on.
///
/// @param eventLimits empty only if that plugin is off
/// @param imagePolicy empty only if that plugin is off
/// @param nodeSelectors as `PodNodeSelector` takes them
/// @param ruleSources of the plugins for webhooks and policies
/// @param unused the plugins whose configuration was not read, because they are off or have none
public record AdmissionConfiguration(
        PodSecurityConfiguration podSecurity,
        List<EventRateLimit.Limit> eventLimits,
        Optional<ImagePolicyWebhook.Backend> imagePolicy,
        Map<String, Map<String, String>> nodeSelectors,
        ClusterTolerations tolerations,
        LimitedResources limitedResources,
        Map<BuiltInPlugin, RuleSource> ruleSources,
        List<String> unused) {

    /// @param credentials for webhooks
    /// @param manifests a directory with further rules
    public record RuleSource(WebhookCredentials credentials, Optional<Path> manifests) {
        static final RuleSource NONE = new RuleSource(WebhookCredentials.NONE, Optional.empty());
    }

    /// Reads the file of the settings, and those that it names.
    ///
    /// @throws ConfigFileException if one can't be used, or a plugin lacks the configuration that
    ///   it needs
    public static AdmissionConfiguration read(AdmissionSettings settings, Features features) {
        var file = new AdmissionFile(settings);
        Map<BuiltInPlugin, RuleSource> sources = new EnumMap<>(BuiltInPlugin.class);
        RuleSourceSections.KINDS
                .keySet()
                .forEach(plugin ->
                        file.section(
                                        plugin,
                                        section ->
                                                RuleSourceSections.read(plugin, section, features))
                                .ifPresent(source -> sources.put(plugin, source)));
        var read =
                new AdmissionConfiguration(
                        file.section(BuiltInPlugin.POD_SECURITY, PodSections::security)
                                .orElse(PodSecurityConfiguration.NONE),
                        file.required(BuiltInPlugin.EVENT_RATE_LIMIT, LimitSections::events)
                                .orElse(List.of()),
                        file.required(BuiltInPlugin.IMAGE_POLICY, PodSections::imagePolicy),
                        file.section(BuiltInPlugin.POD_NODE_SELECTOR, PodSections::nodeSelectors)
                                .orElse(Map.of()),
                        file.section(
                                        BuiltInPlugin.POD_TOLERATION_RESTRICTION,
                                        PodSections::tolerations)
                                .orElse(ClusterTolerations.NONE),
                        file.section(BuiltInPlugin.RESOURCE_QUOTA, LimitSections::quota)
                                .orElse(LimitedResources.NONE),
                        sources,
                        file.unread());
        file.requireValid();
        return read;
    }

    public RuleSource ruleSource(BuiltInPlugin plugin) {
        return ruleSources.getOrDefault(plugin, RuleSource.NONE);
    }
}
