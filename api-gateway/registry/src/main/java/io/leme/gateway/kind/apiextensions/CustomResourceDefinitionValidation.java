package io.leme.gateway.kind.apiextensions;

import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.custom.DefinitionNames;
import io.leme.gateway.kind.validation.RuleTable;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.meta.format.NameRules;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/// Validates the parts of custom resource definitions other than schemas: names, versions, printer
/// columns, the scale subresource and immutable fields.
final class CustomResourceDefinitionValidation {
    private static final String APPROVAL = "api-approved.kubernetes.io";
    private static final Pattern APPROVAL_TEXT =
            Pattern.compile("unapproved|[a-zA-Z][a-zA-Z0-9+.-]*://[^/?]");

    private CustomResourceDefinitionValidation() {}

    static void check(ValidatedField spec) {
        names(spec.at("names"));
        ValidatedField group = spec.at("group");
        List<String> problems = NameRules.dnsSubdomain(group.text());
        if (group.isNonEmpty() && !problems.isEmpty()) {
            group.invalid(String.join(",", problems));
        } else if (group.isNonEmpty() && !group.text().contains(".")) {
            group.invalid("should be a domain with at least one dot");
        }
        Set<String> versions = new HashSet<>();
        boolean unique = true;
        for (ValidatedField version : spec.at("versions").elements()) {
            label(version.at("name"), UnaryOperator.identity(), "");
            unique &= versions.add(version.at("name").text());
            RuleTable.check("definition-version", version);
        }
        if (!unique) {
            spec.at("versions").invalid("must contain unique version names");
        }
        RuleTable.check("definition-spec", spec);
    }

    /// A new definition needs a storage version, and in an API group of Kubernetes an approval
    /// annotation.
    static void checkNew(ValidatedField root) {
        ValidatedField stored = root.at("status").at("storedVersions");
        if (!stored.isNonEmpty()) {
            stored.invalid(NullNode.instance, "must have at least one stored version");
        }
        approval(root);
    }

    private static void approval(ValidatedField root) {
        String group = root.at("spec").at("group").text();
        boolean own =
                List.of("k8s.io", "kubernetes.io").stream()
                        .anyMatch(each -> group.equals(each) || group.endsWith("." + each));
        ValidatedField approval = root.at("metadata").at("annotations").key(APPROVAL);
        String rule = "protected groups must have approval annotation \"" + APPROVAL + "\"";
        String source = ", see https://github.com/kubernetes/enhancements/pull/1111";
        if (own && !approval.isNonEmpty()) {
            approval.required(rule + source);
        } else if (own && !APPROVAL_TEXT.matcher(approval.text()).lookingAt()) {
            approval.invalid(
                    rule + " with either a URL or a reason starting with \"unapproved\"" + source);
        }
    }

    /// Fields that determine the keys of stored objects are immutable, and versions in which
    /// objects may be stored can't be removed.
    static void checkUpdate(ValidatedField root, ObjectNode current) {
        for (String field : List.of("group", "scope")) {
            root.at("spec").at(field).requireSameAsIn(current.path("spec"));
        }
        if (APPROVAL_TEXT
                .matcher(current.at("/metadata/annotations").path(APPROVAL).asText(""))
                .lookingAt()) {
            approval(root);
        }
        // A kind that another definition has can be corrected.
        boolean refused = DefinitionNames.isRefused(current);
        for (String name : refused ? List.of("plural") : List.of("kind", "plural")) {
            root.at("spec").at("names").at(name).requireSameAsIn(current.at("/spec/names"));
        }
        Set<String> versions = new HashSet<>();
        root.at("spec")
                .at("versions")
                .elements()
                .forEach(each -> versions.add(each.at("name").text()));
        for (ValidatedField stored : root.at("status").at("storedVersions").elements()) {
            String name = stored.text();
            if (!versions.contains(name)) {
                stored.invalid(
                        ("missing from spec.versions; %1$s was previously a storage version, and "
                                        + "must remain in spec.versions until a storage migration "
                                        + "ensures no data remains persisted in %1$s and removes "
                                        + "%1$s from status.storedVersions")
                                .formatted(name));
            }
        }
    }

    private static void names(ValidatedField names) {
        names.at("singular").requireNonEmpty();
        names.at("listKind").requireNonEmpty();
        label(names.at("plural"), UnaryOperator.identity(), "");
        label(names.at("singular"), UnaryOperator.identity(), "");
        String mixed = "may have mixed case, but should otherwise match: ";
        for (String field : List.of("kind", "listKind")) {
            label(names.at(field), text -> text.toLowerCase(Locale.ROOT), mixed);
        }
        for (String field : List.of("shortNames", "categories")) {
            for (ValidatedField name : names.at(field).elements()) {
                label(name, UnaryOperator.identity(), "");
            }
        }
        ValidatedField list = names.at("listKind");
        if (list.isNonEmpty() && list.value().equals(names.at("kind").value())) {
            list.invalid("kind and listKind may not be the same");
        }
    }

    private static void label(ValidatedField name, UnaryOperator<String> as, String before) {
        List<String> problems = NameRules.dns1035Label(as.apply(name.text()));
        if (name.isNonEmpty() && !problems.isEmpty()) {
            name.invalid(before + String.join(",", problems));
        }
    }
}
