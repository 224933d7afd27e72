package io.leme.gateway.authz.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionExpressions.EvaluationException;
import io.leme.gateway.admission.AdmissionExpressions.ResultType;
import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Selectors;
import io.leme.gateway.cel.AccessExpressions;
import io.leme.machinery.meta.User;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What match conditions and webhooks see of an action.
class AccessReviewSpecTest {
    private static final AccessExpressions LANGUAGE = AccessExpressions.ofAccessReview(() -> 0);
    private static final ObjectNode LIST =
            AccessReviewSpec.of(
                    new User("jo", "", List.of()),
                    new Action.OnResource(
                            "list", "", "pods", "", "", "", "v1", new Selectors.OfText("", "!a")));

    @ParameterizedTest
    @ValueSource(
            strings = {
                "request.uid == '' && request.groups == [] && !('a' in request.extra)",
                "request.resourceAttributes.namespace == '' && !has(request.nonResourceAttributes)",
                "request.?resourceAttributes.fieldSelector.requirements.orValue([]).size() == 0",
                "request.resourceAttributes.?labelSelector.requirements.orValue([])"
                        + ".exists(r, r.operator == 'DoesNotExist' && r.values == [])",
                "request.?nonResourceAttributes.path.orValue('none') == 'none'"
            })
    void conditionsSeeEmptyFieldsButNoAbsentParts(String condition) throws Exception {
        assertThat(LANGUAGE.compile(condition, ResultType.BOOLEAN).test(LIST)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "request.uid",
                "request.group == []",
                "request.resourceAttributes.name == 1"
            })
    void conditionsAreCheckedAgainstTheTypes(String condition) {
        assertThatThrownBy(() -> LANGUAGE.compile(condition, ResultType.BOOLEAN))
                .isInstanceOf(EvaluationException.class);
    }

    @Test
    void aWebhookGetsNoEmptyFields() {
        assertThat(AccessReviewSpec.inVersion(LIST, "v1").toString().replace('"', '\''))
                .isEqualTo(
                        "{'resourceAttributes':{'verb':'list','version':'v1','resource':'pods',"
                                + "'labelSelector':{'requirements':"
                                + "[{'key':'a','operator':'DoesNotExist'}]}},'user':'jo'}");
    }
}
