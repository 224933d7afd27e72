package io.leme.gateway.kind.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.leme.gateway.kind.validation.ResourceNameValidation;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.meta.format.NameRules;
import io.leme.machinery.meta.format.Quantity;
import io.leme.machinery.view.ClaimPhase;
import io.leme.machinery.view.ClaimView;
import java.math.BigDecimal;
import java.util.List;
import java.util.Set;

/// Persistent volume claims: their `spec` is immutable, except that a bound claim may request more
/// storage and another volume attributes class.
public final class PersistentVolumeClaimRules implements KindRules {
    private static final String STORAGE = "storage";
    private static final String REQUESTED = "/spec/resources/requests/storage";
    private static final String CLASS = "storageClassName";
    private static final String CLASS_ANNOTATION = "volume.beta.kubernetes.io/storage-class";
    private static final String SOURCE = "dataSource";
    private static final String REFERENCE = "dataSourceRef";
    private static final Set<String> COPIED =
            Set.of("/PersistentVolumeClaim", "snapshot.storage.k8s.io/VolumeSnapshot");
    private static final String ATTRIBUTES = "volumeAttributesClassName";
    private static final List<String> RESIZE_STATES =
            List.of(
                    "ControllerResizeInProgress",
                    "ControllerResizeInfeasible",
                    "NodeResizeInProgress",
                    "NodeResizeInfeasible",
                    "NodeResizePending");

    @Override
    public void prepareForCreate(ObjectNode claim) {
        dropForeignSource(claim.path("spec"));
        dropOddSource(claim.path("spec"));
        fillSources(claim.path("spec"));
    }

    @Override
    public void prepareForUpdate(ObjectNode claim, ObjectNode current, String subresource) {
        if (!current.path("spec").has(REFERENCE)) {
            dropForeignSource(claim.path("spec"));
        }
        if (!current.path("spec").path(SOURCE).isObject()) {
            dropOddSource(claim.path("spec"));
        }
        fillSources(claim.path("spec"));
    }

    /// A claim can't copy the data of another namespace: `CrossNamespaceVolumeDataSource` is off.
    private static void dropForeignSource(JsonNode claimSpec) {
        if (claimSpec instanceof ObjectNode spec
                && !text(spec.path(REFERENCE), "namespace").isEmpty()) {
            spec.remove(REFERENCE);
        }
    }

    /// Clients of old may say anything in `dataSource`: where `dataSourceRef` does not confirm it,
    /// only claims and snapshots count.
    private static void dropOddSource(JsonNode claimSpec) {
        JsonNode source = claimSpec.path(SOURCE);
        String named = text(source, "apiGroup") + "/" + text(source, "kind");
        if (claimSpec instanceof ObjectNode spec
                && !spec.path(REFERENCE).isObject()
                && !COPIED.contains(named)) {
            spec.remove(SOURCE);
        }
    }

    /// `dataSource` and `dataSourceRef` name the same source: who gives one of them gets the other.
    /// Only the latter can name an object of another namespace.
    private static void fillSources(JsonNode claimSpec) {
        if (!(claimSpec instanceof ObjectNode spec)) {
            return;
        }
        JsonNode source = spec.path(SOURCE);
        JsonNode reference = spec.path(REFERENCE);
        if (source.isObject() && reference.isMissingNode()) {
            spec.set(REFERENCE, source.deepCopy());
        } else if (reference.isObject()
                && source.isMissingNode()
                && reference.path("namespace").asText("").isEmpty()) {
            ObjectNode local = reference.deepCopy();
            local.remove("namespace");
            spec.set(SOURCE, local);
        }
    }

    @Override
    public void validateUpdate(ValidatedField claim, ObjectNode current) {
        ObjectNode before = (ObjectNode) current.path("spec").deepCopy();
        ObjectNode after = (ObjectNode) claim.tree().path("spec").deepCopy();
        // A claim may have been stored before both fields were filled.
        fillSources(before);
        if (!before.has("volumeName")) {
            after.remove("volumeName");
        }
        if (maySetClass(claim.tree(), current)) {
            after.remove(CLASS);
        }
        checkClassAnnotation(claim, current);
        checkAttributesClass(claim.at("spec").at(ATTRIBUTES), current);
        if (new ClaimView(claim.tree()).is(ClaimPhase.BOUND)) {
            for (ObjectNode spec : List.of(before, after)) {
                spec.remove(ATTRIBUTES);
                if (spec.at("/resources/requests") instanceof ObjectNode requests) {
                    requests.remove(STORAGE);
                }
            }
        }
        if (!after.equals(before)) {
            claim.at("spec")
                    .forbidden(
                            "spec is immutable after creation except resources.requests and "
                                    + "volumeAttributesClassName for bound claims");
        }
        BigDecimal wanted = Quantity.amountOrZero(claim.tree().at(REQUESTED));
        boolean less = wanted.compareTo(Quantity.amountOrZero(current.at(REQUESTED))) < 0;
        if (less
                && wanted.compareTo(Quantity.amountOrZero(current.at("/status/capacity/storage")))
                        <= 0) {
            claim.at("spec.resources.requests.storage")
                    .forbidden("field can not be less than status.capacity");
        }
    }

    /// A claim without the field may get it, once, and not against its annotation.
    private static boolean maySetClass(ObjectNode claim, ObjectNode current) {
        JsonNode annotation = classAnnotation(current);
        return !current.path("spec").has(CLASS)
                && (annotation.isMissingNode()
                        || annotation.equals(claim.path("spec").path(CLASS)));
    }

    /// The annotation wins over the field, so it is as fixed. It may only make way for the field.
    private static void checkClassAnnotation(ValidatedField claim, ObjectNode current) {
        JsonNode before = classAnnotation(current);
        JsonNode after = classAnnotation(claim.value());
        boolean moved =
                after.isMissingNode()
                        && !current.path("spec").has(CLASS)
                        && before.equals(claim.at("spec").at(CLASS).value());
        // Kubernetes lets an empty annotation be added, which would free the claim from the quota
        // of its class.
        boolean hidesField =
                after.isTextual()
                        && before.isMissingNode()
                        && claim.at("spec").at(CLASS).isNonEmpty();
        if (hidesField || (!moved && !after.asText("").equals(before.asText("")))) {
            claim.at("metadata")
                    .at("annotations")
                    .at(CLASS_ANNOTATION)
                    .invalid(after.asText(""), "field is immutable");
        }
    }

    private static JsonNode classAnnotation(JsonNode claim) {
        return claim.at("/metadata/annotations").path(CLASS_ANNOTATION);
    }

    private static void checkAttributesClass(ValidatedField name, ObjectNode current) {
        boolean changed = !name.value().equals(current.path("spec").path(ATTRIBUTES));
        if (changed
                && !name.isNonEmpty()
                && current.path("status").has("currentVolumeAttributesClassName")) {
            name.forbidden(
                    ("update to %s is forbidden when status.currentVolumeAttributesClassName "
                                    + "is not nil")
                            .formatted(name.isPresent() ? "empty string" : "nil"));
        }
    }

    @Override
    public void validateStatus(ValidatedField claim, ObjectNode current) {
        ValidatedField status = claim.at("status");
        status.at("capacity").entries().forEach(PersistentVolumeClaimRules::checkSize);
        ValidatedField states = status.at("allocatedResourceStatuses");
        for (ValidatedField state : states.entries()) {
            ValidatedField key = states.with(TextNode.valueOf(state.name()));
            checkResource(key);
            if (!RESIZE_STATES.contains(state.text())) {
                key.notSupported(RESIZE_STATES);
            }
        }
        ValidatedField allocated = status.at("allocatedResources");
        for (ValidatedField size : allocated.entries()) {
            checkResource(allocated.with(TextNode.valueOf(size.name())));
            checkSize(size);
        }
    }

    /// Of the resources of Kubernetes itself, a claim has only storage.
    private static void checkResource(ValidatedField name) {
        if (!NameRules.qualifiedName(name.text()).isEmpty()) {
            name.validate(NameRules::qualifiedName);
        } else if (ResourceNameValidation.isNative(name.text())) {
            name.oneOfIfPresent(List.of(STORAGE));
        }
    }

    private static void checkSize(ValidatedField size) {
        BigDecimal bytes = Quantity.amountOrZero(size.value());
        if (bytes.signum() < 0) {
            size.invalid(bytes.longValue(), "must be a valid resource quantity");
        }
    }

    private static String text(JsonNode source, String part) {
        return source.path(part).asText("");
    }
}
