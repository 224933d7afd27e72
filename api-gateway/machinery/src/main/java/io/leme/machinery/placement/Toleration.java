package io.leme.machinery.placement;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.view.TaintEffect;
import java.util.OptionalLong;

/// An entry of `spec.tolerations` of a pod.
///
/// @param key empty for all taints, if the operator is `Exists`
/// @param operator empty for `Equal`
/// @param effect empty for all effects
/// @param seconds how long a `NoExecute` taint is tolerated; empty for ever
public record Toleration(
        String key, String operator, String value, String effect, OptionalLong seconds) {
    public static Toleration of(JsonNode toleration) {
        JsonNode seconds = toleration.path("tolerationSeconds");
        return new Toleration(
                toleration.path("key").asText(""),
                toleration.path("operator").asText(""),
                toleration.path("value").asText(""),
                toleration.path("effect").asText(""),
                seconds.isNumber() ? OptionalLong.of(seconds.asLong()) : OptionalLong.empty());
    }

    public boolean tolerates(Taint taint) {
        return (effect.isEmpty() || effect.equals(taint.effect()))
                && (key.isEmpty() || key.equals(taint.key()))
                && accepts(taint.value().equals(value));
    }

    /// Whether this one tolerates all that the other one does, and at least as long.
    public boolean covers(Toleration other) {
        if (equals(other)) {
            return true;
        }
        boolean sameTaints = key.equals(other.key) || (key.isEmpty() && has(Operator.EXISTS));
        boolean sameEffects = effect.isEmpty() || effect.equals(other.effect);
        boolean asLong =
                !effect.equals(TaintEffect.NO_EXECUTE.text())
                        || seconds.isEmpty()
                        || (other.seconds.isPresent()
                                && other.seconds.getAsLong() <= seconds.getAsLong());
        return sameTaints
                && sameEffects
                && asLong
                && accepts(other.has(Operator.EQUAL) && other.value.equals(value));
    }

    private boolean accepts(boolean sameValue) {
        return has(Operator.EXISTS) || (sameValue && (operator.isEmpty() || has(Operator.EQUAL)));
    }

    private boolean has(Operator wanted) {
        return operator.equals(wanted.text());
    }
}
