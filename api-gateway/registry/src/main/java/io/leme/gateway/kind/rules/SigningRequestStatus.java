package io.leme.gateway.kind.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.validation.RuleTable;
import io.leme.gateway.kind.validation.SubresourceWrites;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.meta.GroupKind;
import io.leme.machinery.meta.JsonFields;
import io.leme.machinery.pki.IssuedCertificates;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The status of a certificate signing request. Approval and denial are written through the
/// subresource `approval` and the certificate through `status`, because each needs its own right.
/// Neither can be taken back.
final class SigningRequestStatus {
    private static final GroupKind KIND =
            new GroupKind("certificates.k8s.io", "CertificateSigningRequest");
    private static final List<String> DECISIONS = List.of("Approved", "Denied");
    private static final List<String> FINAL = List.of("Approved", "Denied", "Failed");
    private static final String CONDITIONS = "conditions";
    private static final String CERTIFICATE = "certificate";

    private static final String APPROVED = "conditions[{\"type\": \"Approved\"}]";
    private static final String DENIED = "conditions[{\"type\": \"Denied\"}]";

    private SigningRequestStatus() {}

    /// @param approval whether the write goes through that subresource
    /// @param now for conditions without times
    /// @throws io.leme.machinery.meta.status.ApiException Invalid for a decision through `status`
    static void prepare(ObjectNode request, ObjectNode current, boolean approval, String now) {
        ObjectNode status = request.withObjectProperty("status");
        JsonNode before = current.path("status");
        if (approval) {
            JsonFields.copy(before, status, CERTIFICATE);
        }
        Map<String, JsonNode> earlier = conditionsByType(before);
        for (JsonNode each : status.path(CONDITIONS)) {
            ObjectNode condition = (ObjectNode) each;
            String type = condition.path("type").asText("");
            JsonNode old = earlier.getOrDefault(type, MissingNode.getInstance());
            if (approval || !DECISIONS.contains(type)) {
                fillTimes(condition, old, now);
            } else if (old instanceof ObjectNode decided) {
                condition.removeAll().setAll(decided);
            } else {
                SubresourceWrites.require(
                        KIND,
                        request,
                        root ->
                                root.at("status")
                                        .at(CONDITIONS)
                                        .forbidden(
                                                "updates may not add a condition of type \""
                                                        + type
                                                        + "\""));
            }
        }
    }

    private static void fillTimes(ObjectNode condition, JsonNode old, String now) {
        if (!condition.hasNonNull("lastUpdateTime")) {
            condition.put("lastUpdateTime", now);
        }
        if (!condition.hasNonNull("lastTransitionTime")) {
            boolean same = old.path("status").equals(condition.path("status"));
            condition.put(
                    "lastTransitionTime", same ? old.path("lastTransitionTime").asText(now) : now);
        }
    }

    static void check(ValidatedField status, JsonNode before) {
        ValidatedField conditions = status.at(CONDITIONS);
        Set<String> types = new HashSet<>();
        for (ValidatedField condition : conditions.elements()) {
            String type = condition.at("type").text();
            RuleTable.check("signing-condition", condition);
            if (!types.add(type)) {
                condition.at("type").duplicate();
            }
            if (DECISIONS.contains(type) && types.containsAll(DECISIONS)) {
                conditions.invalid(
                        "{%s, %s}".formatted(APPROVED, DENIED),
                        "must specify at most one of: `%s`, `%s`".formatted(APPROVED, DENIED));
            }
        }
        for (String type : FINAL) {
            if (!types.contains(type) && conditionsByType(before).containsKey(type)) {
                conditions.forbidden("updates may not remove a condition of type \"" + type + "\"");
            }
        }
        if (!status.at(CERTIFICATE).value().equals(before.path(CERTIFICATE))) {
            certificate(status.at(CERTIFICATE), before);
        }
    }

    private static void certificate(ValidatedField certificate, JsonNode before) {
        if (certificate.isNonEmpty()) {
            IssuedCertificates.problem(certificate.text())
                    .ifPresent(problem -> certificate.invalid("<certificate data>", problem));
        }
        if (before.has(CERTIFICATE)) {
            certificate.forbidden("updates may not modify existing certificate content");
        }
    }

    private static Map<String, JsonNode> conditionsByType(JsonNode status) {
        Map<String, JsonNode> conditions = new HashMap<>();
        status.path(CONDITIONS)
                .forEach(each -> conditions.putIfAbsent(each.path("type").asText(""), each));
        return conditions;
    }
}
