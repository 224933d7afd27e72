package io.leme.gateway.audit;

import io.leme.gateway.configfile.ConfigField;
import io.leme.gateway.configfile.ConfigFileException;
import io.leme.gateway.configfile.ConfigSource;
import io.leme.machinery.audit.AuditLevel;
import io.leme.machinery.codec.syntax.TreeReader;
import io.leme.machinery.codec.syntax.YamlDocument;
import io.leme.machinery.meta.BundledText;
import io.leme.machinery.meta.format.NameRules;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads the file of `--audit-policy-file`, with the checks of kube-apiserver. As there, unknown
/// and repeated fields only cause a warning.
public final class AuditPolicyFile {
    private static final Logger LOG = LoggerFactory.getLogger(AuditPolicyFile.class);
    private static final String STANDARD = "standard-policy.yaml";
    private static final List<String> STAGES =
            Stream.of(AuditStage.values()).map(AuditStage::text).toList();

    private record Policy(
            ConfigField kind,
            ConfigField apiVersion,
            ConfigField rules,
            List<ConfigField> omitStages,
            boolean omitManagedFields) {}

    private record PolicyRule(
            ConfigField level,
            List<String> users,
            List<String> userGroups,
            List<String> verbs,
            List<GroupResources> resources,
            List<String> namespaces,
            ConfigField nonResourceURLs,
            List<ConfigField> omitStages,
            ConfigField omitManagedFields) {}

    private record GroupResources(
            ConfigField group, List<String> resources, ConfigField resourceNames) {}

    private AuditPolicyFile() {}

    /// @throws ConfigFileException with the line and the field of each error
    public static AuditPolicy read(Path file) {
        return parse(file, ConfigSource.read(file));
    }

    /// The policy of a backend that is given none.
    public static AuditPolicy standard() {
        return parse(Path.of(STANDARD), BundledText.read(AuditPolicyFile.class, STANDARD));
    }

    private static AuditPolicy parse(Path file, String text) {
        TreeReader.Read yaml;
        try {
            yaml = YamlDocument.lenient(text);
        } catch (IOException e) {
            throw new ConfigFileException(file, e);
        }
        List<String> warnings = new ArrayList<>(yaml.problems());
        BiConsumer<ConfigField, String> unknown =
                (object, name) -> warnings.add(TreeReader.unknownField(object.at(name).path()));
        var top = new ConfigField("", yaml.tree(), new ConfigSource(file, text, unknown));
        AuditPolicy policy = policy(top.as(Policy.class, "metadata"));
        top.requireValid();
        if (!warnings.isEmpty()) {
            LOG.warn(
                    "The audit policy {} has fields that are ignored: {}",
                    file,
                    String.join(", ", warnings));
        }
        return policy;
    }

    private static AuditPolicy policy(Policy policy) {
        if (policy.kind.hasText()) {
            policy.kind.oneOf(List.of("Policy"));
        }
        policy.apiVersion.oneOf(List.of("audit.k8s.io/v1"));
        policy.rules.notEmpty("loaded illegal policy with 0 rules");
        return new AuditPolicy(
                policy.rules.asList(PolicyRule.class).stream()
                        .map(each -> rule(each, policy))
                        .toList());
    }

    private static AuditRule rule(PolicyRule rule, Policy policy) {
        Set<AuditStage> omitted = stages(policy.omitStages);
        omitted.addAll(stages(rule.omitStages));
        List<String> urls =
                rule.nonResourceURLs.elements().stream().map(AuditPolicyFile::url).toList();
        if (!urls.isEmpty() && !(rule.resources.isEmpty() && rule.namespaces.isEmpty())) {
            rule.nonResourceURLs.invalidWithoutValue(
                    "rules cannot apply to both regular resources and non-resource URLs");
        }
        return new AuditRule(
                Set.copyOf(rule.users),
                Set.copyOf(rule.userGroups),
                Set.copyOf(rule.verbs),
                rule.resources.stream().map(AuditPolicyFile::resources).toList(),
                Set.copyOf(rule.namespaces),
                urls,
                new AuditPolicy.Scope(
                        rule.level.oneOf(AuditLevel.values(), AuditLevel::text),
                        omitted,
                        rule.omitManagedFields.flag(policy.omitManagedFields)));
    }

    private static AuditRule.Resources resources(GroupResources entry) {
        String group = entry.group.text();
        String problems = String.join(",", NameRules.dnsSubdomain(group));
        entry.group.check(group.isEmpty() || group.equals("*") || problems.isEmpty(), problems);
        Set<String> names = Set.copyOf(entry.resourceNames.texts());
        if (!names.isEmpty() && entry.resources.isEmpty()) {
            entry.resourceNames.invalidWithoutValue(
                    "using resourceNames requires at least one resource");
        }
        return new AuditRule.Resources(group, entry.resources, names);
    }

    private static String url(ConfigField field) {
        String url = field.text();
        if (!url.equals("*") && !url.startsWith("/")) {
            field.invalid("non-resource URL rules must begin with a '/' character");
        }
        if (url.contains("*") && url.indexOf('*') < url.length() - 1) {
            field.invalid("non-resource URL wildcards '*' must be the final character of the rule");
        }
        return url;
    }

    private static Set<AuditStage> stages(List<ConfigField> names) {
        Set<AuditStage> stages = EnumSet.noneOf(AuditStage.class);
        for (ConfigField each : names) {
            Stream.of(AuditStage.values())
                    .filter(stage -> stage.text().equals(each.text()))
                    .findAny()
                    .ifPresentOrElse(
                            stages::add,
                            () -> each.invalid("allowed stages are " + String.join(",", STAGES)));
        }
        return stages;
    }
}
