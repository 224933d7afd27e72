package io.leme.gateway.kind.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.validation.RuleTable;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.gateway.kind.validation.VolumeValidation;
import io.leme.machinery.meta.JsonFields;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.meta.status.FieldError;
import io.leme.machinery.view.ReclaimPolicy;
import java.math.BigDecimal;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/// Persistent volumes: their capacity, and their source, which is immutable.
///
/// @param clock for the time of a change of the phase
public record PersistentVolumeRules(InstantSource clock) implements KindRules {
    /// The fields of `spec` that are not volume sources.
    private static final Set<String> NOT_SOURCES =
            Set.of(
                    "accessModes",
                    "capacity",
                    "claimRef",
                    "mountOptions",
                    "nodeAffinity",
                    "persistentVolumeReclaimPolicy",
                    "storageClassName",
                    "volumeAttributesClassName",
                    "volumeMode");

    private static final Map<String, String> STABLE_LABELS =
            Map.of(
                    "failure-domain.beta.kubernetes.io/zone", "topology.kubernetes.io/zone",
                    "failure-domain.beta.kubernetes.io/region", "topology.kubernetes.io/region",
                    "beta.kubernetes.io/instance-type", "node.kubernetes.io/instance-type",
                    "beta.kubernetes.io/arch", "kubernetes.io/arch",
                    "beta.kubernetes.io/os", "kubernetes.io/os");

    /// The only part of a source that may be added later.
    private static final String EXPAND_SECRET = "controllerExpandSecretRef";

    private static final String PHASE_TIME = "lastPhaseTransitionTime";

    private static final Pattern ROOT = Pattern.compile("/(?:\\.?/)*+\\.?");

    @Override
    public void prepareForCreate(ObjectNode volume) {
        volume.withObjectProperty("status")
                .put(PHASE_TIME, KubernetesTime.seconds(clock.instant()));
    }

    /// The time follows the phase, unless the writer sets another one.
    @Override
    public void prepareForUpdate(ObjectNode volume, ObjectNode current, String subresource) {
        ObjectNode status = volume.withObjectProperty("status");
        JsonNode before = current.path("status");
        if (!status.has(PHASE_TIME)) {
            JsonFields.copy(before, status, PHASE_TIME);
        }
        if (!status.path("phase").equals(before.path("phase"))
                && status.path(PHASE_TIME).equals(before.path(PHASE_TIME))) {
            status.put(PHASE_TIME, KubernetesTime.seconds(clock.instant()));
        }
    }

    @Override
    public void validate(ValidatedField volume) {
        ValidatedField spec = volume.at("spec");
        ValidatedField capacity = spec.at("capacity");
        if (!capacity.at("storage").isPresent() || capacity.value().size() > 1) {
            JsonNode shown = capacity.isPresent() ? capacity.value() : NullNode.getInstance();
            volume.errors()
                    .add(FieldError.notSupported(capacity.path(), shown, List.of("storage")));
        }
        for (ValidatedField amount : capacity.entries()) {
            BigDecimal number = amount.quantity();
            if (number.signum() < 0) {
                amount.invalid(number.longValue(), "must be a valid resource quantity");
            }
            if (number.signum() <= 0) {
                amount.invalid("must be greater than zero");
            }
        }
        VolumeValidation.source(spec, NOT_SOURCES);
        RuleTable.check("persistent-volume-spec", spec);
        ValidatedField policy = spec.at("persistentVolumeReclaimPolicy");
        if (policy.is(ReclaimPolicy.RECYCLE)
                && ROOT.matcher(spec.at("hostPath").at("path").text()).matches()) {
            policy.forbidden("may not be 'recycle' for a hostPath mount of '/'");
        }
        if (spec.at("local").isPresent() && !spec.at("nodeAffinity").isPresent()) {
            spec.at("nodeAffinity").required("Local volume requires node affinity");
        }
    }

    @Override
    public void validateUpdate(ValidatedField volume, ObjectNode current) {
        ObjectNode sources = sources(volume.tree().path("spec"));
        if (sources.path("csi") instanceof ObjectNode csi
                && !current.at("/spec/csi").has(EXPAND_SECRET)) {
            csi.remove(EXPAND_SECRET);
        }
        if (!sources.equals(sources(current.path("spec")))) {
            volume.at("spec.persistentvolumesource")
                    .forbidden("spec.persistentvolumesource is immutable after creation");
        }
        JsonNode mode = volume.tree().at("/spec/volumeMode");
        if (!mode.equals(current.at("/spec/volumeMode"))) {
            volume.at("volumeMode").invalid(mode, "field is immutable");
        }
        JsonNode affinity = volume.tree().at("/spec/nodeAffinity");
        JsonNode before = current.at("/spec/nodeAffinity");
        if (!before.isMissingNode() && !isSameOrRenamed(affinity, before)) {
            volume.at("nodeAffinity")
                    .with(affinity)
                    .invalid("field is immutable, except for updating from beta label to GA");
        }
        ValidatedField attributes = volume.at("spec").at("volumeAttributesClassName");
        if (!attributes.isPresent() && current.path("spec").has(attributes.name())) {
            attributes.forbidden("update from non-nil value to nil is forbidden");
        }
    }

    /// Whether a node affinity differs from the earlier one only in beta labels that have got their
    /// stable names.
    private static boolean isSameOrRenamed(JsonNode affinity, JsonNode before) {
        JsonNode renamed = before.deepCopy();
        List<JsonNode> old = renamed.findParents("key");
        List<JsonNode> now = affinity.findParents("key");
        for (int i = 0; i < old.size() && i < now.size(); i++) {
            JsonNode key = now.get(i).path("key");
            if (key.asText().equals(STABLE_LABELS.get(old.get(i).path("key").asText()))) {
                ((ObjectNode) old.get(i)).set("key", key);
            }
        }
        return renamed.equals(affinity);
    }

    private static ObjectNode sources(JsonNode spec) {
        ObjectNode sources =
                spec.isObject() ? spec.deepCopy() : JsonNodeFactory.instance.objectNode();
        return sources.remove(NOT_SOURCES);
    }
}
