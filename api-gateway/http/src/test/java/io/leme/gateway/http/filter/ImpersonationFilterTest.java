package io.leme.gateway.http.filter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.authz.Decision;
import io.leme.gateway.authz.Rule;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Reply;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.release.Features;
import io.leme.machinery.meta.release.KubernetesRelease;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.meta.status.ApiException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Which permissions each mode of impersonation needs. A question to the authorizer is written as
/// its verb, resource, namespace and name; `@` stands for the group `authentication.k8s.io`.
class ImpersonationFilterTest {
    private static final String PODS = "/api/v1/namespaces/shop/pods";
    private static final String NODE_NAME = "authentication.kubernetes.io/node-name";
    private static final User AGENT =
            new User("system:serviceaccount:ops:agent", "", List.of())
                    .with(Map.of(NODE_NAME, List.of("n1")));

    private final List<String> questions = new ArrayList<>();
    private final List<User> askedAbout = new ArrayList<>();
    private final List<Action> actions = new ArrayList<>();

    private Predicate<String> granted = _ -> true;
    private Decision refusal = new Decision.NoOpinion("");
    private User caller = AGENT;

    private final Authorizer authorizer =
            new Authorizer() {
                @Override
                public Decision decide(User user, Action action) {
                    questions.add(text(action));
                    askedAbout.add(user);
                    actions.add(action);
                    return granted.test(text(action)) ? new Decision.Allowed("") : refusal;
                }

                @Override
                public List<Rule> rules(User user, String namespace) {
                    return List.of();
                }
            };

    private ImpersonationFilter filter = new ImpersonationFilter(authorizer, Features.STANDARD);

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    user=system:node:n1 | associated-node | @nodes * | system:nodes
                    user=system:node:n2 | arbitrary-node | @nodes n2 | system:nodes
                    user=system:serviceaccount:a:b | serviceaccount | @serviceaccounts a b \
                      | system:serviceaccounts system:serviceaccounts:a
                    user=kim | user-info | @users kim | ''
                    user=system:node:N_ | user-info | @users system:node:N_ | ''
                    user=system:serviceaccount:a:B | user-info \
                      | @users system:serviceaccount:a:B | ''
                    user=kim,uid=5,group=qa,extra-x.io%2fk=v | user-info \
                      | @users kim,@uids 5,@groups qa,@userextras/x.io/k v | qa
                    """)
    void aConstrainedModeNeedsTheRequestAndEachAttribute(
            String headers, String mode, String attributes, String groups) {
        List<String> needed =
                new ArrayList<>(List.of("impersonate-on:" + mode + ":list pods shop"));
        Stream.of(attributes.split(","))
                .forEach(each -> needed.add("impersonate:" + mode + " " + each));

        assertNeedsExactly(needed, headers, groups);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    user=system:node:n1 | users system:node:n1 | ''
                    user=system:serviceaccount:a:b | serviceaccounts a b \
                      | system:serviceaccounts system:serviceaccounts:a
                    user=system:serviceaccount:a:B | users system:serviceaccount:a:B | ''
                    user=kim,uid=5,group=system:masters,extra-k=v \
                      | users kim,@uids 5,groups system:masters,@userextras/k v | system:masters
                    user=kim,group=a,group=b,group=c,group=d \
                      | users kim,groups a,groups b,groups c,groups d | a b c d
                    """)
    void theLegacyVerbNeedsEachAttribute(String headers, String attributes, String groups) {
        assertNeedsExactly(
                Stream.of(attributes.split(",")).map(each -> "impersonate " + each).toList(),
                headers,
                groups);
    }

    @Test
    void withoutItsGateOnlyTheLegacyVerbGrantsImpersonation() {
        filter = new ImpersonationFilter(authorizer, Features.of(KubernetesRelease.V1_35));
        granted = question -> !question.equals("impersonate users kim");

        assertThatThrownBy(() -> send(PODS, "user=kim")).hasMessageContaining("is forbidden");
        assertThat(send(PODS, "user=lee").name()).isEqualTo("lee");
    }

    private void assertNeedsExactly(List<String> needed, String headers, String groups) {
        granted = needed::contains;
        assertThat(String.join(" ", send(PODS, headers).groups()))
                .isEqualTo((groups + " system:authenticated").strip());

        questions.clear();
        send(PODS, headers);
        assertThat(questions).as("the last mode is tried first").isEqualTo(needed);

        for (String withdrawn : needed) {
            granted = each -> needed.contains(each) && !each.equals(withdrawn);
            assertThatThrownBy(() -> send(PODS, headers)).hasMessageContaining("is forbidden");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    user=kim,group=system:masters | the system:masters group is not allowed
                    user=kim,group= | the empty string group is not allowed
                    user=kim,extra-=v | the empty string key in extra is not allowed
                    user=kim,extra-scopes=v | extra.key: Invalid value: "scopes": must be a domain
                    user=kim,extra-x.io%2f%41=v | a non-lowercase key in extra is not allowed
                    user=kim,extra-x.io%2fk= | the empty string value in extra is not allowed
                    user=system:node:n1,group=qa | cannot impersonate resource "users"
                    user=system:node:n2,uid=5 | cannot impersonate resource "users"
                    user=system:serviceaccount:a:b,group=qa | impersonate resource "serviceaccounts"
                    user=system:serviceaccount:a:b,extra-x.io%2fk=v | cannot impersonate resource
                    """)
    void noConstrainedModeGrantsThis(String headers, String message) {
        granted = each -> !each.startsWith("impersonate ");

        assertThatThrownBy(() -> send(PODS, headers)).hasMessageContaining(message);
    }

    @Test
    void onlyAServiceAccountOnOneNodeIsAssociatedWithIt() {
        granted = each -> each.contains("associated-node");

        send(PODS, "user=system:node:n1");
        assertThat(askedAbout.getLast().extra())
                .isEqualTo(
                        Map.of(
                                "authentication.kubernetes.io/associated-node-keys",
                                List.of(NODE_NAME)));
        for (User other :
                List.of(
                        new User("kim", "", List.of(), AGENT.extra()),
                        new User(AGENT.name(), "", List.of()),
                        AGENT.with(Map.of(NODE_NAME, List.of("n2"))),
                        AGENT.with(Map.of(NODE_NAME, List.of("n1", "n2"))))) {
            caller = other;
            assertThatThrownBy(() -> send(PODS, "user=system:node:n1"))
                    .hasMessageContaining("cannot impersonate-on:arbitrary-node:list");
        }
    }

    @Test
    void fourValuesAreAskedForAtOnceAndOtherwiseOneByOne() {
        String headers = "user=kim,group=a,group=b,group=c,group=d" + ",extra-x.io%2fk=v".repeat(4);

        send(PODS, headers);
        assertThat(questions.subList(2, questions.size()))
                .containsExactly(
                        "impersonate:user-info @groups *", "impersonate:user-info @userextras/* *");

        questions.clear();
        granted = each -> !each.endsWith("*");
        send(PODS, headers);
        assertThat(questions).hasSize(12);
    }

    @ParameterizedTest
    @CsvSource({
        "/metrics, get /metrics",
        "/api/v1/namespaces/shop/pods/web/log, get pods/log shop web",
        "/api/v1/pods?watch=true, watch pods"
    })
    void thePermissionIsForOneKindOfRequest(String target, String action) {
        granted = each -> each.startsWith("impersonate:") || each.endsWith("user-info:" + action);

        assertThat(send(target, "user=kim").name()).isEqualTo("kim");
        assertThatThrownBy(() -> send(PODS, "user=kim"))
                .hasMessageContaining("cannot impersonate-on:user-info:list resource \"pods\"");
    }

    @Test
    void theAuthorizerSeesTheSelectorsOfTheRequest() {
        send(PODS + "?labelSelector=tier", "user=kim");

        assertThat(((Action.OnResource) actions.getFirst()).selectors().labels())
                .isEqualTo(LabelSelector.parse("tier"));
    }

    @Test
    void anAuthorizerThatFailsRefuses() {
        granted = _ -> false;
        refusal = new Decision.Failed("no answer", false);

        assertThatThrownBy(() -> send(PODS, "user=kim"))
                .isInstanceOfSatisfying(
                        ApiException.class, each -> assertThat(each.status().code()).isEqualTo(403))
                .hasMessageEndingWith(": no answer");
    }

    /// Returns the user as whom the request has run.
    private User send(String target, String headers) {
        Exchange exchange =
                HeaderRequests.get(
                        target,
                        Stream.of(headers.split(",")).map(each -> "impersonate-" + each).toList());
        exchange.setUser(caller);

        Filter.chain(List.of(HandlerChain::parse, filter), _ -> Reply.text(200, ""))
                .handle(exchange);
        return exchange.user();
    }

    private static String text(Action action) {
        return switch (action) {
            case Action.OnPath path -> path.verb() + " " + path.path();
            case Action.OnResource on -> {
                String resource =
                        on.group().replace("authentication.k8s.io", "@")
                                + on.resource()
                                + (on.subresource().isEmpty() ? "" : "/" + on.subresource());
                yield String.join(" ", on.verb(), resource, on.namespace(), on.name())
                        .replaceAll(" +", " ")
                        .strip();
            }
        };
    }
}
