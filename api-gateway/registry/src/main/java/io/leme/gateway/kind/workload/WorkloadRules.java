package io.leme.gateway.kind.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.rules.KindRules;
import io.leme.gateway.kind.validation.LabelSelectorValidation;
import io.leme.gateway.kind.validation.PodSpecValidation;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.view.ApiEnum;
import io.leme.machinery.view.RestartPolicy;
import io.leme.machinery.view.UpdateStrategy;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;

/// Deployments, replica sets and similar workloads: the selector matches the labels of the template
/// and is immutable.
public class WorkloadRules implements KindRules {
    private final String kind;

    /// @param kind name of the kind in errors
    public WorkloadRules(String kind) {
        this.kind = kind;
    }

    @Override
    public void defaults(ObjectNode workload) {
        PodSpecDefaults.defaults(workload.at("/spec/template/spec"));
    }

    @Override
    public final void validate(ValidatedField workload) {
        ValidatedField spec = workload.at("spec");
        boolean valid = selector(spec);
        Set<String> claimed = new HashSet<>();
        for (JsonNode claim : spec.value().path("volumeClaimTemplates")) {
            claimed.add(claim.at("/metadata/name").asText(""));
        }
        ValidatedField template = spec.at("template");
        if (valid) {
            PodSpecValidation.template(template, claimed);
        }
        requireEndless(template.at("spec"), kind.equals("Deployment") ? "ReplicaSet" : kind);
        validateRollout(spec);
    }

    /// The pods of a workload restart their containers and have no deadline.
    static void requireEndless(ValidatedField podSpec, String kind) {
        ValidatedField restarts = podSpec.at("restartPolicy");
        if (restarts.isPresent() && !restarts.is(RestartPolicy.ALWAYS)) {
            restarts.notSupported(ApiEnum.texts(RestartPolicy.ALWAYS));
        }
        ValidatedField deadline = podSpec.at("activeDeadlineSeconds");
        if (deadline.isPresent()) {
            deadline.forbidden("activeDeadlineSeconds in " + kind + " is not Supported");
        }
    }

    static void unknownStrategy(ValidatedField strategy, UpdateStrategy... known) {
        if (strategy.isPresent()) {
            strategy.with(internal(strategy)).notSupported(ApiEnum.texts(known));
        }
    }

    /// A strategy of an unknown type, with the fields of the internal type of Kubernetes.
    static JsonNode internal(ValidatedField strategy) {
        ObjectNode shown = JsonNodeFactory.instance.objectNode();
        shown.put("Type", strategy.at("type").text());
        return shown.set("RollingUpdate", NullNode.getInstance());
    }

    /// An invalid selector is reported as a whole too, and instead of the template.
    ///
    /// @return whether the template is to be validated
    boolean invalidSelector(ValidatedField spec) {
        spec.errors().removeIf(error -> error.field().startsWith("spec.template."));
        spec.at("selector").invalid("invalid label selector");
        return false;
    }

    /// Validates the rollout strategy.
    void validateRollout(ValidatedField spec) {}

    /// @return whether the template is to be validated
    private boolean selector(ValidatedField spec) {
        ValidatedField selector = spec.at("selector");
        boolean empty =
                !selector.at("matchLabels").isNonEmpty()
                        && !selector.at("matchExpressions").isNonEmpty();
        if (selector.isPresent() && empty) {
            selector.invalid("empty selector is invalid for " + kind.toLowerCase(Locale.ROOT));
        }
        if (!LabelSelectorValidation.isValid(selector)) {
            return invalidSelector(spec);
        }
        ValidatedField labels = spec.at("template").at("metadata").at("labels");
        if (!LabelSelectorValidation.matches(selector.value(), labels.value())) {
            labels.invalid("`selector` does not match template `labels`");
        }
        return true;
    }

    @Override
    public void validateUpdate(ValidatedField workload, ObjectNode current) {
        workload.at("spec").at("selector").requireSameAsIn(current.path("spec"));
    }

    @Override
    public void validateStatus(ValidatedField workload, ObjectNode current) {
        ValidatedField collisions = workload.at("status").at("collisionCount");
        JsonNode before = current.at("/status/collisionCount");
        if (before.isNumber()
                && (!collisions.isPresent() || collisions.number() < before.asLong())) {
            collisions.invalid(collisions.number(), "cannot be decremented");
        }
    }
}
