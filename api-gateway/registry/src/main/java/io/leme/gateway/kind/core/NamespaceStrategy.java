package io.leme.gateway.kind.core;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.leme.gateway.registry.NamespaceFinalizers;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.ResourceDefinitionBuilder;
import io.leme.gateway.registry.ResourceStrategy;
import io.leme.gateway.registry.SelectableField;
import io.leme.gateway.registry.TableColumn;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.format.NameRules;
import io.leme.machinery.meta.status.FieldError;
import io.leme.machinery.meta.status.FieldErrors;
import io.leme.machinery.view.NamespacePhase;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// Namespaces. A deleted namespace stays in the phase Terminating until its content is deleted and
/// `spec.finalizers` is empty.
public final class NamespaceStrategy implements ResourceStrategy {
    private static final String NAME_LABEL = "kubernetes.io/metadata.name";

    /// Finalizers that need no domain in their name.
    private static final Set<String> STANDARD =
            Set.of(NamespaceFinalizers.KUBERNETES, "orphan", "foregroundDeletion");

    private final ResourceDefinition definition =
            new ResourceDefinitionBuilder(new GroupVersion("", "v1"), "namespaces", "Namespace")
                    .clusterScoped()
                    .verbs("create", "delete", "get", "list", "patch", "update", "watch")
                    .shortNames("ns")
                    .subresource("finalize", "update")
                    .subresource("status", "get", "patch", "update")
                    .columns(
                            TableColumn.NAME,
                            TableColumn.text(
                                    "Status",
                                    "The status of the namespace",
                                    namespace -> namespace.at("/status/phase").asText("")),
                            TableColumn.AGE)
                    .selectable(List.of(SelectableField.path("status.phase")))
                    .build();

    @Override
    public ResourceDefinition definition() {
        return definition;
    }

    @Override
    public void defaults(ObjectNode object) {
        object.withObjectProperty("spec");
        object.withObjectProperty("status")
                .putIfAbsent("phase", TextNode.valueOf(NamespacePhase.ACTIVE.text()));
        ObjectMeta meta = ObjectMeta.of(object);
        if (!meta.name().isEmpty()) {
            meta.writable().withObjectProperty("labels").put(NAME_LABEL, meta.name());
        }
    }

    @Override
    public void prepareForCreate(ObjectNode object) {
        defaults(object);
        if (!NamespaceFinalizers.of(object).contains(NamespaceFinalizers.KUBERNETES)) {
            object.withObjectProperty("spec")
                    .withArrayProperty("finalizers")
                    .add(NamespaceFinalizers.KUBERNETES);
        }
        object.putObject("status").put("phase", NamespacePhase.ACTIVE.text());
    }

    /// Each subresource changes only its own part: `finalize` the finalizers, `status` the status.
    /// The main resource changes neither.
    @Override
    public void prepareForUpdate(ObjectNode object, ObjectNode current, String subresource) {
        if (!subresource.equals("finalize")) {
            object.set("spec", current.path("spec").deepCopy());
        }
        if (!subresource.equals("status")) {
            object.set("status", current.path("status").deepCopy());
        }
    }

    @Override
    public void prepareForDelete(ObjectNode object) {
        object.withObjectProperty("status").put("phase", NamespacePhase.TERMINATING.text());
    }

    @Override
    public List<FieldError> validate(ObjectNode object) {
        return FieldErrors.collect(errors -> {
            for (String finalizer : NamespaceFinalizers.of(object)) {
                List<String> problems = new ArrayList<>(NameRules.qualifiedName(finalizer));
                if (!finalizer.contains("/") && !STANDARD.contains(finalizer)) {
                    problems.add(
                            "name is neither a standard finalizer name nor is it fully qualified");
                }
                problems.forEach(problem ->
                        errors.add(FieldError.invalid("spec.finalizers", finalizer, problem)));
            }
        });
    }

    @Override
    public List<FieldError> validateUpdate(ObjectNode object, ObjectNode current) {
        String phase = object.at("/status/phase").asText("");
        boolean deleted = ObjectMeta.of(object).isTerminating();
        String expected = (deleted ? NamespacePhase.TERMINATING : NamespacePhase.ACTIVE).text();
        if (phase.equals(expected) || object.path("status").equals(current.path("status"))) {
            return List.of();
        }
        String why =
                "may only be '%s' if `deletionTimestamp` is %s"
                        .formatted(expected, deleted ? "not empty" : "empty");
        return List.of(FieldError.invalid("status.Phase", phase, why));
    }

    @Override
    public boolean waitsForFinalizers(ObjectNode object) {
        return !NamespaceFinalizers.of(object).isEmpty()
                || !ObjectMeta.of(object).finalizers().isEmpty();
    }

    @Override
    public List<String> nameProblems(String name) {
        return NameRules.dnsLabel(name);
    }

    @Override
    public boolean holdsObjects() {
        return true;
    }
}
