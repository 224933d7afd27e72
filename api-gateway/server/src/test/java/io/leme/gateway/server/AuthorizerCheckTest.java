package io.leme.gateway.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.gateway.admission.AdmissionExpressions.EvaluationException;
import io.leme.gateway.admission.AdmissionExpressions.ResultType;
import io.leme.gateway.admission.ExpressionBudget;
import io.leme.gateway.admission.PermissionCheck;
import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.authz.Decision;
import io.leme.gateway.authz.Rule;
import io.leme.gateway.authz.Selectors;
import io.leme.gateway.authz.rbac.RbacAuthorizer;
import io.leme.gateway.cel.RequestExpressions;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.status.ApiException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What the `authorizer` of expressions asks, and what it tells of the answers.
class AuthorizerCheckTest {
    private static final RequestExpressions LANGUAGE = new RequestExpressions(() -> 0);

    private final List<Action> actions = new ArrayList<>();
    private final List<User> users = new ArrayList<>();
    private Decision decision = new Decision.Allowed("");

    private final class RecordingAuthorizer implements Authorizer {
        @Override
        public Decision decide(User user, Action action) {
            users.add(user);
            actions.add(action);
            return decision;
        }

        @Override
        public List<Rule> rules(User user, String namespace) {
            return List.of();
        }
    }

    @Test
    void allPartsOfAQuestionReachTheAuthorizer() throws EvaluationException {
        evaluate(
                "authorizer.serviceAccount('shop', 'till').group('batch').resource('jobs')"
                        + ".labelSelector('a in (b)').subresource('status').fieldSelector('c=d')"
                        + ".namespace('n').name('j').check('list').allowed()");
        evaluate("authorizer.path('/livez').check('head').allowed()");

        var selectors = new Selectors.OfText("c=d", "a in (b)");
        assertThat(actions)
                .containsExactly(
                        new Action.OnResource(
                                "list", "batch", "jobs", "status", "n", "j", "*", selectors),
                        new Action.OnPath("head", "/livez"));
        assertThat(users)
                .extracting(User::name)
                .containsExactly("system:serviceaccount:shop:till", "anna");
    }

    @Test
    void aFailureOfTheAuthorizerDiffersFromARefusal() throws EvaluationException {
        String outcome =
                "[authorizer.path('/').check('get')].map(d, [string(d.allowed()), d.reason(),"
                        + " string(d.errored()), d.error()].join('|'))[0]";

        decision = new Decision.Denied("never");
        assertThat(evaluate(outcome)).isEqualTo("false|never|false|");

        decision = new Decision.Failed("no answer", false);
        assertThat(evaluate(outcome)).isEqualTo("false||true|no answer");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    path(' ')                            | path must not be empty
                    group('').resource('')               | resource must not be empty
                    serviceAccount('a', 'b:c').path('/') | Invalid service account name
                    serviceAccount('a.b', 'c').path('/') | Invalid service account namespace
                    """)
    void aQuestionThatNamesNothingIsAnError(String question, String why) {
        assertThatThrownBy(() -> evaluate("authorizer." + question + ".check('get').allowed()"))
                .hasMessage(why);
        assertThat(actions).isEmpty();
    }

    @Test
    void anAuthorizerThatCannotAnswerNowIsNotLeftToTheFailurePolicy() {
        try (var unread = new RbacAuthorizer()) {
            assertThatThrownBy(() ->
                            evaluate(
                                    unread, "!authorizer.path('/').check('get').allowed() && true"))
                    .isInstanceOfSatisfying(
                            ApiException.class,
                            failure -> assertThat(failure.status().code()).isEqualTo(429));
        }
    }

    private Object evaluate(String expression) throws EvaluationException {
        return evaluate(new RecordingAuthorizer(), expression);
    }

    private Object evaluate(Authorizer authorizer, String expression) throws EvaluationException {
        Map<String, Object> variables = new HashMap<>();
        variables.put(
                "authorizer",
                new PermissionCheck.OfUser(
                        new AuthorizerCheck(authorizer), new User("anna", "7", List.of())));
        return LANGUAGE.compile(expression, ResultType.ANY)
                .evaluate(variables, ExpressionBudget.ofRules());
    }
}
