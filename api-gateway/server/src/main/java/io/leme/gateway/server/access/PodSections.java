package io.leme.gateway.server.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.optional.ImagePolicyWebhook;
import io.leme.gateway.admission.optional.PodNodeSelector;
import io.leme.gateway.admission.optional.PodTolerationRestriction.ClusterTolerations;
import io.leme.gateway.admission.podsecurity.PodSecurityConfiguration;
import io.leme.gateway.admission.podsecurity.SecurityLevel;
import io.leme.gateway.admission.podsecurity.SecurityStandard;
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

    private PodSections() {}

    /// An empty file stands for the defaults.
    static PodSecurityConfiguration security(ConfigField section) {
        if (section.path().isEmpty() && section.value().isEmpty()) {
            return PodSecurityConfiguration.NONE;
        }
        AdmissionFile.typed(
                section,
                "PodSecurityConfiguration",
                Stream.of("v1", "v1beta1", "v1alpha1")
                        .map("pod-security.admission.config.k8s.io/"::concat)
                        .toList(),
                "defaults",
                "exemptions");
        ConfigField defaults =
                section.at("defaults")
                        .only(
                                "enforce",
                                "enforce-version",
                                "audit",
                                "audit-version",
                                "warn",
                                "warn-version");
        ConfigField exemptions =
                section.at("exemptions").only("usernames", "namespaces", "runtimeClasses");
        return new PodSecurityConfiguration(
                standard(defaults, "enforce"),
                standard(defaults, "audit"),
                standard(defaults, "warn"),
                new PodSecurityConfiguration.Exemptions(
                        names(exemptions.at("usernames"), _ -> List.of()),
                        names(exemptions.at("namespaces"), NameRules::dnsLabel),
                        names(exemptions.at("runtimeClasses"), NameRules::dnsSubdomain)));
    }

    private static SecurityStandard standard(ConfigField defaults, String mode) {
        return new SecurityStandard(
                parsed(defaults.at(mode), SecurityLevel::parse, SecurityLevel.EXPECTED)
                        .orElse(SecurityLevel.PRIVILEGED),
                parsed(
                                defaults.at(mode + "-version"),
                                SecurityStandard::parseVersion,
                                SecurityStandard.EXPECTED_VERSION)
                        .orElse(SecurityStandard.LATEST));
    }

    private static <T> Optional<T> parsed(
            ConfigField field, Function<String, Optional<T>> parser, String expected) {
        Optional<T> value = parser.apply(field.text());
        if (field.hasText() && value.isEmpty()) {
            field.invalid(expected);
        }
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
        ConfigField policy =
                AdmissionFile.withoutKind(section)
                        .at(AdmissionFile.IMAGE_POLICY)
                        .only(
                                "kubeConfigFile",
                                "allowTTL",
                                "denyTTL",
                                "retryBackoff",
                                "defaultAllow");
        Duration allowed =
                duration(policy.at("allowTTL"), Duration.ofSeconds(1), MAX_TTL, ALLOWED_TTL);
        Duration denied =
                duration(policy.at("denyTTL"), Duration.ofSeconds(1), MAX_TTL, DENIED_TTL);
        Duration backoff =
                duration(policy.at("retryBackoff"), Duration.ofMillis(1), MAX_BACKOFF, BACKOFF);
        boolean failsOpen = policy.at("defaultAllow").flag(false);
        policy.at("kubeConfigFile").requiredText();
        Optional<Path> kubeconfig = AdmissionFile.path(policy.at("kubeConfigFile"));
        section.requireValid();
        var webhook =
                new ReviewWebhook(
                        WebhookKubeconfig.read(kubeconfig.orElseThrow()),
                        "v1alpha1",
                        ReviewWebhook.MAX_TIMEOUT,
                        backoff);
        return new ImagePolicyWebhook.Backend(webhook, allowed, denied, failsOpen);
    }

    /// Reads a number of units, of which 0 stands for the default and -1 for none.
    private static Duration duration(
            ConfigField field, Duration unit, Duration max, Duration byDefault) {
        int units = AdmissionFile.integer(field);
        if (units < -1 || units > max.dividedBy(unit)) {
            field.invalid("must be between -1 and " + max.dividedBy(unit));
        }
        return units == 0 ? byDefault : unit.multipliedBy(Math.max(units, 0));
    }

    static Map<String, Map<String, String>> nodeSelectors(ConfigField section) {
        ConfigField selectors =
                AdmissionFile.withoutKind(section).at(AdmissionFile.NODE_SELECTORS).object();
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
        AdmissionFile.typed(
                section,
                "Configuration",
                List.of("podtolerationrestriction.admission.k8s.io/v1alpha1"),
                "default",
                "whitelist");
        return new ClusterTolerations(
                section.at("default").elements().stream().map(PodSections::toleration).toList(),
                section.at("whitelist").elements().stream().map(PodSections::toleration).toList());
    }

    /// Returns it without empty fields, as pods have it.
    private static JsonNode toleration(ConfigField toleration) {
        toleration.only("key", "operator", "value", "effect", "tolerationSeconds");
        ConfigField operator = toleration.at("operator");
        ConfigField effect = toleration.at("effect");
        if (operator.hasText()) {
            operator.oneOf(List.of("Equal", "Exists"));
        }
        if (effect.hasText()) {
            effect.oneOf(ApiEnum.texts(TaintEffect.values()));
        }
        ConfigField key = toleration.at("key");
        ConfigField value = toleration.at("value");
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
        var _ = AdmissionFile.integer(toleration.at("tolerationSeconds"));
        if (toleration.at("tolerationSeconds").isPresent()
                && !TaintEffect.NO_EXECUTE.is(effect.value())) {
            effect.invalid("effect must be 'NoExecute' when `tolerationSeconds` is set");
        }
        return toleration.value() instanceof ObjectNode object
                ? object.deepCopy().removeIf(each -> each.asText("").isEmpty())
                : toleration.value();
    }
}
