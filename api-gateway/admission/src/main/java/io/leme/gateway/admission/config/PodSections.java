package io.leme.gateway.admission.config;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.plugin.ImagePolicyWebhook;
import io.leme.gateway.admission.plugin.PodNodeSelector;
import io.leme.gateway.admission.plugin.PodTolerationRestriction.ClusterTolerations;
import io.leme.gateway.admission.podsecurity.PodSecurityConfiguration;
import io.leme.gateway.admission.podsecurity.SecurityLevel;
import io.leme.gateway.admission.podsecurity.SecurityStandard;
import io.leme.gateway.configfile.ConfigField;
import io.leme.gateway.kubeconfig.WebhookKubeconfig;
import io.leme.gateway.webhook.ReviewWebhook;
import io.leme.machinery.meta.format.NameRules;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.view.ApiEnum;
import io.leme.machinery.view.TaintEffect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// Reads the configurations of the admission plugins that are about pods.
final class PodSections {
    private static final Duration MAX_TTL = Duration.ofMinutes(30);
    private static final Duration MAX_BACKOFF = Duration.ofMinutes(5);
    private static final Duration ALLOWED_TTL = Duration.ofMinutes(5);
    private static final Duration DENIED_TTL = Duration.ofSeconds(30);
    private static final Duration BACKOFF = Duration.ofMillis(500);

    private record PodSecurity(Levels defaults, Exempt exemptions) {}

    private record Levels(
            ConfigField enforce,
            @JsonProperty("enforce-version") ConfigField enforceVersion,
            ConfigField audit,
            @JsonProperty("audit-version") ConfigField auditVersion,
            ConfigField warn,
            @JsonProperty("warn-version") ConfigField warnVersion) {}

    private record Exempt(
            ConfigField usernames, ConfigField namespaces, ConfigField runtimeClasses) {}

    private record ImagePolicy(
            ConfigField kubeConfigFile,
            ConfigField allowTTL,
            ConfigField denyTTL,
            ConfigField retryBackoff,
            boolean defaultAllow) {}

    private record Restriction(
            @JsonProperty("default") List<Tolerated> defaults, List<Tolerated> whitelist) {}

    private record Tolerated(
            ConfigField self,
            ConfigField key,
            ConfigField operator,
            ConfigField value,
            ConfigField effect,
            ConfigField tolerationSeconds) {}

    private PodSections() {}

    /// An empty file stands for the defaults.
    static PodSecurityConfiguration security(ConfigField section) {
        if (section.path().isEmpty() && section.value().isEmpty()) {
            return PodSecurityConfiguration.NONE;
        }
        List<String> versions =
                Stream.of("v1", "v1beta1", "v1alpha1")
                        .map("pod-security.admission.config.k8s.io/"::concat)
                        .toList();
        var read = section.asKind(PodSecurity.class, "PodSecurityConfiguration", versions);
        Exempt exemptions = read.exemptions;
        return new PodSecurityConfiguration(
                standard(read.defaults.enforce, read.defaults.enforceVersion),
                standard(read.defaults.audit, read.defaults.auditVersion),
                standard(read.defaults.warn, read.defaults.warnVersion),
                new PodSecurityConfiguration.Exemptions(
                        names(exemptions.usernames, _ -> List.of()),
                        names(exemptions.namespaces, NameRules::dnsLabel),
                        names(exemptions.runtimeClasses, NameRules::dnsSubdomain)));
    }

    private static SecurityStandard standard(ConfigField level, ConfigField version) {
        return new SecurityStandard(
                parsed(level, SecurityLevel::parse, SecurityLevel.EXPECTED)
                        .orElse(SecurityLevel.PRIVILEGED),
                parsed(version, SecurityStandard::parseVersion, SecurityStandard.EXPECTED_VERSION)
                        .orElse(SecurityStandard.LATEST));
    }

    private static <T> Optional<T> parsed(
            ConfigField field, Function<String, Optional<T>> parser, String expected) {
        Optional<T> value = parser.apply(field.text());
        field.check(value.isPresent() || !field.hasText(), expected);
        return value;
    }

    private static Set<String> names(ConfigField list, Function<String, List<String>> rule) {
        Set<String> names = new HashSet<>();
        for (ConfigField each : list.elements()) {
            if (!each.uniqueText(names).isEmpty()) {
                rule.apply(each.text()).forEach(each::invalid);
            }
        }
        return names;
    }

    /// As in kube-apiserver, the path of the kubeconfig is relative to the working directory.
    static ImagePolicyWebhook.Backend imagePolicy(ConfigField section) {
        var policy = AdmissionFile.Untyped.of(section).imagePolicy().as(ImagePolicy.class);
        Duration allowed = duration(policy.allowTTL, Duration.ofSeconds(1), MAX_TTL, ALLOWED_TTL);
        Duration denied = duration(policy.denyTTL, Duration.ofSeconds(1), MAX_TTL, DENIED_TTL);
        Duration backoff =
                duration(policy.retryBackoff, Duration.ofMillis(1), MAX_BACKOFF, BACKOFF);
        policy.kubeConfigFile.requiredText();
        Optional<Path> kubeconfig = policy.kubeConfigFile.file();
        section.requireValid();
        var webhook =
                new ReviewWebhook(
                        // As in kube-apiserver, no egress selection applies.
                        WebhookKubeconfig.read(kubeconfig.orElseThrow(), Optional.empty()),
                        "v1alpha1",
                        ReviewWebhook.MAX_TIMEOUT,
                        backoff);
        return new ImagePolicyWebhook.Backend(webhook, allowed, denied, policy.defaultAllow);
    }

    /// Reads a number of units, of which 0 stands for the default and -1 for none.
    private static Duration duration(
            ConfigField field, Duration unit, Duration max, Duration byDefault) {
        int units = field.integer();
        if (units < -1 || units > max.dividedBy(unit)) {
            field.invalid("must be between -1 and " + max.dividedBy(unit));
        }
        return units == 0 ? byDefault : unit.multipliedBy(Math.max(units, 0));
    }

    static Map<String, Map<String, String>> nodeSelectors(ConfigField section) {
        ConfigField selectors =
                AdmissionFile.Untyped.of(section).podNodeSelectorPluginConfig().object();
        Map<String, Map<String, String>> byName = new HashMap<>();
        selectors
                .value()
                .forEachEntry((name, _) -> {
                    ConfigField selector = selectors.at(name);
                    if (!name.equals(PodNodeSelector.CLUSTER_DEFAULT)
                            && !NameRules.dnsLabel(name).isEmpty()) {
                        selector.forbidden(
                                "is neither a namespace nor " + PodNodeSelector.CLUSTER_DEFAULT);
                    }
                    try {
                        byName.put(name, PodNodeSelector.parse(selector.text()));
                    } catch (ApiException wrong) {
                        selector.invalid(wrong.status().message());
                    }
                });
        return byName;
    }

    static ClusterTolerations tolerations(ConfigField section) {
        var versions = List.of("podtolerationrestriction.admission.k8s.io/v1alpha1");
        var read = section.asKind(Restriction.class, "Configuration", versions);
        return new ClusterTolerations(
                read.defaults.stream().map(PodSections::toleration).toList(),
                read.whitelist.stream().map(PodSections::toleration).toList());
    }

    /// Returns it without empty fields, as pods have it.
    private static JsonNode toleration(Tolerated toleration) {
        ConfigField operator = toleration.operator;
        ConfigField effect = toleration.effect;
        if (operator.hasText()) {
            operator.oneOf(List.of("Equal", "Exists"));
        }
        if (effect.hasText()) {
            effect.oneOf(ApiEnum.texts(TaintEffect.values()));
        }
        ConfigField key = toleration.key;
        ConfigField value = toleration.value;
        boolean exists = operator.text().equals("Exists");
        if (key.hasText()) {
            NameRules.qualifiedName(key.text()).forEach(key::invalid);
        } else if (!exists) {
            operator.invalid("operator must be Exists when `key` is empty");
        }
        NameRules.labelValue(value.text()).forEach(value::invalid);
        if (exists && value.hasText()) {
            value.invalid("value must be empty when `operator` is 'Exists'");
        }
        var _ = toleration.tolerationSeconds.integer();
        if (toleration.tolerationSeconds.isPresent()
                && !TaintEffect.NO_EXECUTE.is(effect.value())) {
            effect.invalid("effect must be 'NoExecute' when `tolerationSeconds` is set");
        }
        return toleration.self.value() instanceof ObjectNode object
                ? object.deepCopy().removeIf(each -> each.asText("").isEmpty())
                : toleration.self.value();
    }
}
