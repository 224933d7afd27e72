package io.leme.gateway.admission;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionExpressions.EvaluationException;
import io.leme.gateway.admission.AdmissionExpressions.ResultType;
import io.leme.machinery.meta.JsonFields;
import io.leme.machinery.meta.status.FieldError;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Refuses webhook configurations and policies whose expressions don't compile. kube-apiserver does
/// so when it validates them.
public record PolicyExpressionCheck(AdmissionExpressions language) implements AdmissionPlugin {
    private static final String GROUP = "admissionregistration.k8s.io";

    /// Compiles the expressions of one object.
    ///
    /// @param stored expressions that it has already, which may be from a less strict version
    private record Check(
            AdmissionExpressions language,
            AdmissionExpressions.Scope scope,
            Set<String> stored,
            List<FieldError> errors) {
        /// @param field of each element that has the expression
        void each(String path, JsonNode list, String field, ResultType type) {
            for (int i = 0; i < list.size(); i++) {
                one(path + "[" + i + "]." + field, text(list.get(i), field), type);
            }
        }

        private static String text(JsonNode holder, String field) {
            return JsonFields.at(holder, List.of(field.split("\\."))).asText("");
        }

        void one(String path, String text, ResultType type) {
            if (text.isEmpty()) {
                return;
            }
            try {
                if (type == ResultType.TEXT_OR_NULL && stored.contains(text)) {
                    var _ = language.compile(text, ResultType.ANY);
                } else if (type == ResultType.CONFIGURATION
                        || type == ResultType.PATCH
                        || stored.contains(text)) {
                    var _ = language.compile(text, type);
                } else {
                    scope.check(text, type);
                }
            } catch (EvaluationException wrong) {
                errors.add(FieldError.invalid(path, text, String.valueOf(wrong.getMessage())));
            }
        }
    }

    @Override
    public void validate(AdmissionRequest request) {
        ObjectNode object = request.object();
        if (object == null
                || !request.resource().group().equals(GROUP)
                || !request.subresource().isEmpty()) {
            return;
        }
        List<FieldError> errors = errors(object, expressions(request.oldObject()));
        if (!errors.isEmpty()) {
            throw request.invalid(errors);
        }
    }

    /// The errors in the expressions of a new policy or webhook configuration.
    public List<FieldError> errors(ObjectNode object) {
        return errors(object, Set.of());
    }

    private List<FieldError> errors(ObjectNode object, Set<String> stored) {
        JsonNode spec = object.path("spec");
        Check check =
                new Check(
                        language, language.scope(spec.has("paramKind")), stored, new ArrayList<>());
        JsonNode webhooks = object.path("webhooks");
        for (int i = 0; i < webhooks.size(); i++) {
            conditions("webhooks[" + i + "].matchConditions", webhooks.get(i), check);
        }

        conditions("spec.matchConditions", spec, check);
        JsonNode variables = spec.path("variables");
        for (int i = 0; i < variables.size(); i++) {
            String text = variables.get(i).path("expression").asText("");
            check.one("spec.variables[" + i + "].expression", text, ResultType.ANY);
            check.scope().declare(variables.get(i).path("name").asText(""), text);
        }
        JsonNode validations = spec.path("validations");
        check.each("spec.validations", validations, "expression", ResultType.BOOLEAN);
        check.each("spec.validations", validations, "messageExpression", ResultType.TEXT);
        check.each(
                "spec.auditAnnotations",
                spec.path("auditAnnotations"),
                "valueExpression",
                ResultType.TEXT_OR_NULL);
        JsonNode mutations = spec.path("mutations");
        check.each(
                "spec.mutations",
                mutations,
                "applyConfiguration.expression",
                ResultType.CONFIGURATION);
        check.each("spec.mutations", mutations, "jsonPatch.expression", ResultType.PATCH);
        return check.errors();
    }

    private static void conditions(String path, JsonNode holder, Check check) {
        check.each(path, holder.path("matchConditions"), "expression", ResultType.BOOLEAN);
    }

    private static Set<String> expressions(@Nullable ObjectNode object) {
        return object == null
                ? Set.of()
                : Stream.of("expression", "messageExpression", "valueExpression")
                        .flatMap(field -> object.findValuesAsText(field).stream())
                        .collect(Collectors.toSet());
    }
}
