package io.leme.gateway.admission.policy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionExpressions;
import io.leme.gateway.admission.AdmissionExpressions.EvaluationException;
import io.leme.gateway.admission.AdmissionExpressions.Expression;
import io.leme.gateway.admission.AdmissionExpressions.ResultType;
import io.leme.gateway.admission.ReinvocationPolicy;
import io.leme.gateway.admission.ServedTypes;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.codec.patch.PatchConflictException;
import io.leme.machinery.codec.patch.PatchReader;
import io.leme.machinery.meta.status.ApiException;
import java.util.List;
import java.util.Locale;

/// One change of a policy.
///
/// @param text the expression as written
/// @param expression its result is a configuration to merge, or the operations of a JSON patch
/// @param merges which of them
record PolicyMutation(String text, Expression expression, boolean merges) {
    /// The mutations of a policy, and whether they see changes that others make after them.
    record Mutations(List<PolicyMutation> all, boolean reinvoked) {}

    static Mutations all(JsonNode spec, AdmissionExpressions language) {
        return new Mutations(
                spec.path("mutations").valueStream().map(each -> of(each, language)).toList(),
                ReinvocationPolicy.IF_NEEDED.is(spec.path("reinvocationPolicy")));
    }

    private static PolicyMutation of(JsonNode mutation, AdmissionExpressions language) {
        boolean merges = mutation.path("patchType").asText("").equals("ApplyConfiguration");
        String text =
                mutation.path(merges ? "applyConfiguration" : "jsonPatch")
                        .path("expression")
                        .asText("");
        ResultType type = merges ? ResultType.CONFIGURATION : ResultType.PATCH;
        return new PolicyMutation(text, language.compileStored(text, type), merges);
    }

    /// Returns the changed object. A patch whose `test` fails changes nothing.
    ///
    /// @param object not changed
    ObjectNode apply(ObjectNode object, PolicyInput input, ServedTypes types)
            throws EvaluationException {
        JsonNode result = (JsonNode) input.evaluate(expression, text);
        input.requireWithinBudget();
        try {
            return merges
                    ? types.merge(object, configuration(result))
                    : PatchReader.readJsonPatch(JsonText.compact(result)).apply(object);
        } catch (PatchConflictException unfit) {
            if (unfit.isFailedTest()) {
                return object;
            }
            throw new EvaluationException("JSON Patch: " + unfit.text());
        } catch (ApiException invalid) {
            invalid.throwIfBusy();
            throw new EvaluationException("error applying patch: " + invalid.status().message());
        }
    }

    /// As in kube-apiserver, a configuration has the kind of the object, whichever it names.
    private static ObjectNode configuration(JsonNode result) throws EvaluationException {
        if (!(result instanceof ObjectNode configuration)) {
            throw new EvaluationException(
                    "unsupported return type from ApplyConfiguration expression: "
                            + result.getNodeType().name().toLowerCase(Locale.ROOT));
        }
        return configuration.remove(List.of("apiVersion", "kind"));
    }
}
