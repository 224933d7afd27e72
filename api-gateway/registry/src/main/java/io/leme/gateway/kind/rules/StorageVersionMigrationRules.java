package io.leme.gateway.kind.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.meta.format.NameRules;
import io.leme.machinery.view.Condition;
import io.leme.machinery.view.ConditionStatus;
import java.util.List;
import java.util.regex.Pattern;

/// Storage version migrations: the resource to rewrite, and their final conditions. The migration
/// itself is done by kube-controller-manager.
public final class StorageVersionMigrationRules implements KindRules {
    private static final Pattern REVISION = Pattern.compile("[1-9][0-9]*");

    @Override
    public void validate(ValidatedField migration) {
        ValidatedField resource = migration.at("spec").at("resource");
        if (!resource.at("resource").isNonEmpty()) {
            resource.at("resource").required("resource is required to be set");
        }
        resource.at("resource").validateIfNonEmpty(name -> joined(NameRules.dns1035Label(name)));
        resource.at("group").validateIfNonEmpty(name -> joined(NameRules.dnsSubdomain(name)));
    }

    private static List<String> joined(List<String> problems) {
        return problems.isEmpty() ? problems : List.of(String.join(",", problems));
    }

    @Override
    public void validateStatus(ValidatedField migration, ObjectNode current) {
        ValidatedField status = migration.at("status");
        JsonNode before = current.path("status");
        ValidatedField version = status.at("resourceVersion");
        if (version.isNonEmpty() && !REVISION.matcher(version.text()).matches()) {
            version.invalid("resource version is not well formed: " + version.text());
        }
        String fixed = before.path("resourceVersion").asText("");
        if (!fixed.isEmpty() && !fixed.equals(version.text())) {
            version.invalid(version.text(), "field is immutable");
        }

        ValidatedField conditions = status.at("conditions");
        boolean succeeded = holds(status.value(), "Succeeded");
        boolean failed = holds(status.value(), "Failed");
        if (succeeded && failed) {
            conditions.invalid(
                    "Both success and failed conditions cannot be true at the same time");
        }
        if (!succeeded && holds(before, "Succeeded")) {
            conditions.invalid("Success condition cannot be set to false once it is true");
        }
        if (!failed && holds(before, "Failed")) {
            conditions.invalid("Failed condition cannot be set to false once it is true");
        }
    }

    private static boolean holds(JsonNode status, String type) {
        return Condition.find(status, type).is(ConditionStatus.TRUE);
    }
}
