package io.leme.gateway.server.access;

import io.leme.gateway.audit.AuditPolicy;
import io.leme.gateway.audit.AuditRule;
import io.leme.gateway.audit.AuditStage;
import io.leme.machinery.audit.AuditLevel;
import io.leme.machinery.codec.syntax.TreeReader;
import io.leme.machinery.codec.syntax.YamlReader;
import io.leme.machinery.meta.format.NameRules;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads the file of `--audit-policy-file`, with the checks of kube-apiserver. Like that, it only
/// warns of unknown and repeated fields.
public final class AuditPolicyFile {
    private static final Logger LOG = LoggerFactory.getLogger(AuditPolicyFile.class);
    private static final List<String> LEVELS =
            Stream.of(AuditLevel.values()).map(AuditLevel::text).toList();
    private static final List<String> STAGES =
            Stream.of(AuditStage.values()).map(AuditStage::text).toList();

    private final List<String> warnings = new ArrayList<>();

    private AuditPolicyFile() {}

    /// @throws AccessFileException with the line and the field of each mistake
    public static AuditPolicy read(Path file) {
        String text = ReloadedFile.read(file);
        TreeReader.Read yaml;
        try {
            yaml = YamlReader.read(text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new AccessFileException(file, e);
        }
        var reader = new AuditPolicyFile();
        reader.warnings.addAll(yaml.problems());
        AuditPolicy policy =
                reader.policy(new ConfigField("", yaml.tree(), new ConfigSource(file, text)));
        if (!reader.warnings.isEmpty()) {
            LOG.warn(
                    "The audit policy {} has fields that are ignored: {}",
                    file,
                    String.join(", ", reader.warnings));
        }
        return policy;
    }

    private AuditPolicy policy(ConfigField top) {
        known(top, "kind", "apiVersion", "metadata", "rules", "omitStages", "omitManagedFields");
        if (top.at("kind").hasText()) {
            top.at("kind").oneOf(List.of("Policy"));
        }
        top.at("apiVersion").oneOf(List.of("audit.k8s.io/v1"));
        var forAll =
                new AuditPolicy.Scope(
                        AuditLevel.NONE, stages(top), top.at("omitManagedFields").flag(false));
        List<AuditRule> rules =
                top.at("rules").elements().stream().map(each -> rule(each, forAll)).toList();
        if (rules.isEmpty()) {
            top.at("rules").required("loaded illegal policy with 0 rules");
        }
        top.requireValid();
        return new AuditPolicy(rules);
    }

    private AuditRule rule(ConfigField rule, AuditPolicy.Scope forAll) {
        known(
                rule,
                "level",
                "users",
                "userGroups",
                "verbs",
                "resources",
                "namespaces",
                "nonResourceURLs",
                "omitStages",
                "omitManagedFields");
        String named = rule.at("level").oneOf(LEVELS);
        AuditLevel level =
                Stream.of(AuditLevel.values())
                        .filter(each -> each.text().equals(named))
                        .findAny()
                        .orElse(AuditLevel.NONE);
        Set<AuditStage> omitted = stages(rule);
        omitted.addAll(forAll.omitStages());
        var read =
                new AuditRule(
                        Set.copyOf(texts(rule.at("users"))),
                        Set.copyOf(texts(rule.at("userGroups"))),
                        Set.copyOf(texts(rule.at("verbs"))),
                        rule.at("resources").elements().stream().map(this::resources).toList(),
                        Set.copyOf(texts(rule.at("namespaces"))),
                        rule.at("nonResourceURLs").elements().stream()
                                .map(AuditPolicyFile::url)
                                .toList(),
                        new AuditPolicy.Scope(
                                level,
                                omitted,
                                rule.at("omitManagedFields").flag(forAll.omitManagedFields())));
        if (!read.nonResourceUrls().isEmpty()
                && !(read.resources().isEmpty() && read.namespaces().isEmpty())) {
            rule.at("nonResourceURLs")
                    .invalidWithoutValue(
                            "rules cannot apply to both regular resources and non-resource URLs");
        }
        return read;
    }

    private AuditRule.Resources resources(ConfigField field) {
        known(field, "group", "resources", "resourceNames");
        String group = field.at("group").text();
        List<String> problems = NameRules.dnsSubdomain(group);
        if (!group.isEmpty() && !group.equals("*") && !problems.isEmpty()) {
            field.at("group").invalid(String.join(",", problems));
        }
        var read =
                new AuditRule.Resources(
                        group,
                        texts(field.at("resources")),
                        Set.copyOf(texts(field.at("resourceNames"))));
        if (!read.names().isEmpty() && read.resources().isEmpty()) {
            field.at("resourceNames")
                    .invalidWithoutValue("using resourceNames requires at least one resource");
        }
        return read;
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

    private static Set<AuditStage> stages(ConfigField parent) {
        Set<AuditStage> stages = EnumSet.noneOf(AuditStage.class);
        for (ConfigField each : parent.at("omitStages").elements()) {
            Stream.of(AuditStage.values())
                    .filter(stage -> stage.text().equals(each.text()))
                    .findAny()
                    .ifPresentOrElse(
                            stages::add,
                            () -> each.invalid("allowed stages are " + String.join(",", STAGES)));
        }
        return stages;
    }

    private static List<String> texts(ConfigField list) {
        return list.elements().stream().map(ConfigField::text).toList();
    }

    private void known(ConfigField field, String... names) {
        field.object()
                .value()
                .propertyStream()
                .map(Map.Entry::getKey)
                .filter(name -> !List.of(names).contains(name))
                .forEach(name -> warnings.add(TreeReader.unknownField(field.at(name).path())));
    }
}
