package io.leme.gateway.review;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.GroupKind;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.FieldError;
import java.util.ArrayList;
import java.util.List;

/// Validates the three kinds of access reviews. Each method throws Invalid with all errors.
final class AccessReviewValidation {
    private AccessReviewValidation() {}

    static void ofSelf(ObjectNode review) {
        List<FieldError> errors = actionErrors(review);
        errors.addAll(SelectorAttributes.errors(review.at("/spec/resourceAttributes")));
        errors.addAll(metadataErrors(review, "must be empty"));
        requireNone(review, errors);
    }

    static void ofSubject(ObjectNode review) {
        List<FieldError> errors = specErrors(review);
        errors.addAll(metadataErrors(review, "must be empty"));
        requireNone(review, errors);
    }

    /// Those may create this review who have rights in its namespace alone, so it is about nothing
    /// else.
    static void ofNamespace(ObjectNode review) {
        List<FieldError> errors = specErrors(review);
        errors.addAll(metadataErrors(review, "must be empty except for namespace"));
        JsonNode resource = review.at("/spec/resourceAttributes");
        String asked = resource.path("namespace").asText("");
        if (resource.isObject() && !asked.equals(ObjectMeta.of(review).namespace())) {
            errors.add(
                    FieldError.invalid(
                            "spec.resourceAttributes.namespace",
                            asked,
                            "must match metadata.namespace"));
        }
        JsonNode path = review.at("/spec/nonResourceAttributes");
        if (path.isObject()) {
            errors.add(
                    FieldError.invalid(
                            "spec.nonResourceAttributes",
                            path,
                            "disallowed on this kind of request"));
        }
        requireNone(review, errors);
    }

    private static List<FieldError> specErrors(ObjectNode review) {
        List<FieldError> errors = actionErrors(review);
        JsonNode spec = review.path("spec");
        if (spec.path("user").asText("").isEmpty() && spec.path("groups").isEmpty()) {
            errors.add(
                    FieldError.invalid(
                            "spec.user", "", "at least one of user or group must be specified"));
        }
        errors.addAll(SelectorAttributes.errors(spec.path("resourceAttributes")));
        return errors;
    }

    /// A review asks about either a resource or a path.
    private static List<FieldError> actionErrors(ObjectNode review) {
        List<FieldError> errors = new ArrayList<>();
        JsonNode path = review.path("spec").path("nonResourceAttributes");
        boolean resource = review.path("spec").path("resourceAttributes").isObject();
        if (resource == path.isObject()) {
            errors.add(
                    FieldError.invalid(
                            "spec",
                            resource ? path : new FieldError.Verbatim("null"),
                            "exactly one of nonResourceAttributes or resourceAttributes"
                                    + " must be specified"));
        }
        return errors;
    }

    /// The namespace was checked against the request before.
    private static List<FieldError> metadataErrors(ObjectNode review, String why) {
        ObjectNode rest = ObjectMeta.of(review).writable().deepCopy();
        rest.remove(List.of("namespace", "managedFields"));
        return rest.valueStream().allMatch(AccessReviewValidation::isZero)
                ? List.of()
                : List.of(FieldError.invalid("metadata", review.path("metadata"), why));
    }

    private static boolean isZero(JsonNode value) {
        return value.isNumber()
                ? value.asLong() == 0
                : value.isEmpty() && value.asText("").isEmpty();
    }

    private static void requireNone(ObjectNode review, List<FieldError> errors) {
        if (!errors.isEmpty()) {
            String kind = review.path("kind").asText("");
            throw ApiErrors.invalid(new GroupKind("authorization.k8s.io", kind), "", errors);
        }
    }
}
