package io.leme.gateway.review;

import static io.leme.machinery.codec.syntax.SingleQuotedJson.tree;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionChain;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.authn.AuthenticationResult;
import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.authz.Decision;
import io.leme.gateway.authz.Rule;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiErrors;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What users ask about themselves and what others may do.
class ReviewsTest {
    private static final String PODS =
            "'resourceAttributes':{'verb':'get','resource':'pods','namespace':'n'}";
    private static final RequestContext ANNA =
            new RequestContext(new User("anna", "7", List.of("developers")), _ -> {});

    /// Lets members of `developers` get anything, and everybody see `/version`.
    private static final Authorizer AUTHORIZER =
            new Authorizer() {
                @Override
                public Decision decide(User user, Action action) {
                    boolean allowed =
                            switch (action) {
                                case Action.OnResource on ->
                                        user.groups().contains("developers")
                                                && on.verb().equals("get");
                                case Action.OnPath on ->
                                        on.path().equals("/version")
                                                || user.name().equals("system:anonymous");
                            };
                    return allowed ? new Decision.Allowed("because") : new Decision.NoOpinion("");
                }

                @Override
                public List<Rule> rules(User user, String namespace) {
                    return List.of();
                }
            };

    @Test
    void usersLearnWhoTheyAre() {
        assertThat(review("SelfSubjectReview", "{}").at("/status/userInfo"))
                .isEqualTo(tree("{'username':'anna','uid':'7','groups':['developers']}"));
    }

    @Test
    void usersLearnWhatTheyMayDo() {
        assertThat(allowed("SelfSubjectAccessReview", PODS)).isTrue();
        assertThat(allowed("SelfSubjectAccessReview", PODS.replace("get", "delete"))).isFalse();
        assertThat(allowed("SubjectAccessReview", "'user':'bob'," + PODS)).isFalse();
        assertThat(allowed("SubjectAccessReview", "'groups':['developers']," + PODS)).isTrue();
        assertThat(
                        allowed(
                                "SubjectAccessReview",
                                "'user':'bob','nonResourceAttributes':{'path':'/version','verb':"
                                        + "'get'}"))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "'user':'bob'|spec: Invalid value: null: exactly one of"
                        + " nonResourceAttributes or resourceAttributes must be specified",
                PODS
                        + "|spec.user: Invalid value: '': at least one of user or group must be"
                        + " specified",
                "'user':'bob','nonResourceAttributes':{},"
                        + PODS
                        + "|spec: Invalid value: {}: exactly one of nonResourceAttributes or"
                        + " resourceAttributes must be specified"
            })
    void anUnclearQuestionIsInvalid(String spec, String why) {
        assertThatThrownBy(() -> allowed("SubjectAccessReview", spec))
                .hasMessage(
                        "SubjectAccessReview.authorization.k8s.io \"\" is invalid: "
                                + why.replace('\'', '"'));
    }

    @Test
    void usersLearnWhatElseIsKnownOfThem() {
        var requester =
                new User(
                        "anna",
                        "",
                        List.of("a"),
                        new TreeMap<>(Map.of("z", List.of("1"), "b", List.of("2", "3"))));

        assertThat(review("SelfSubjectReview", requester, "", tree("{}")).at("/status/userInfo"))
                .isEqualTo(
                        tree(
                                "{'username':'anna','groups':['a'],"
                                        + "'extra':{'b':['2','3'],'z':['1']}}"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "'user':'bob','resourceAttributes':{'verb':'get','namespace':'n'}|false",
                "'groups':['developers'],'resourceAttributes':{'verb':'get','namespace':'n'}|true",
                "'groups':['developers'],'resourceAttributes':{'verb':'list','namespace':'n'}|false"
            })
    void whoHasRightsInANamespaceAsksAboutOthersInIt(String spec, boolean allowed) {
        JsonNode answer = localReview("", spec);

        assertThat(answer.at("/status/allowed").asBoolean()).isEqualTo(allowed);
        assertThat(answer.at("/metadata/namespace").asText()).isEqualTo("n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "|'user':'a','resourceAttributes':{'namespace':'other'}|spec.resourceAttributes"
                        + ".namespace: Invalid value: 'other': must match metadata.namespace",
                "|'user':'a','resourceAttributes':{'verb':'get'}|spec.resourceAttributes"
                        + ".namespace: Invalid value: '': must match metadata.namespace",
                "|'user':'a','nonResourceAttributes':{'path':'/x'}|spec.nonResourceAttributes:"
                        + " Invalid value: {'path':'/x'}: disallowed on this kind of request",
                "|'resourceAttributes':{'namespace':'n'}|spec.user: Invalid value: '': at least"
                        + " one of user or group must be specified",
                "other|'user':'a','resourceAttributes':{'namespace':'n'}|the namespace of the"
                        + " provided object does not match the namespace sent on the request"
            })
    void aReviewOfANamespaceIsAboutNothingElse(String namespace, String spec, String why) {
        String given = namespace == null ? "" : namespace;

        assertThatThrownBy(() -> localReview(given, spec))
                .message()
                .endsWith(why.replace('\'', '"'));
    }

    @Test
    void aReviewOfGroupsIsNotAboutTheAnonymousUser() {
        String path = "'nonResourceAttributes':{'path':'/open','verb':'get'}";

        assertThat(allowed("SubjectAccessReview", "'user':'system:anonymous'," + path)).isTrue();
        assertThat(allowed("SubjectAccessReview", "'groups':['guests']," + path)).isFalse();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    'name':'mine' | false
                    'labels':{'a':'b'} | false
                    'generation':1 | false
                    'namespace':'n','uid':'u','creationTimestamp':null,'labels':{},'name':'' | true
                    """)
    void anAccessReviewHasNoMetadata(String metadata, boolean valid) {
        String question = "{'metadata':{" + metadata + "},'spec':{'user':'a'," + PODS + "}}";

        for (String kind : List.of("Subject", "SelfSubject", "LocalSubject")) {
            ThrowingCallable asking =
                    () -> review(kind + "AccessReview", ANNA.requester(), "n", tree(question));
            if (valid) {
                assertThatCode(asking).doesNotThrowAnyException();
            } else {
                assertThatThrownBy(asking).hasMessageContaining("must be empty");
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    field | {} | requirements: Required value
                    label | {'rawSelector':'a','requirements':[{'key':'a'}]} | rawSelector: Invalid
                    field | {'requirements':[{'operator':'Exists'}]} | requirements[0].key: Required
                    field | {'requirements':[{'key':'a','operator':'In'}]} | values: Required
                    label | {'requirements':[{'key':'a','operator':'Exists','values':['b']}]} \
                      | values: Forbidden
                    label | {'requirements':[{'key':'a b'}]} | key: Invalid value
                    label | {'requirements':[{'key':'a','values':['-']}]} | values[0]: Invalid value
                    """)
    void selectorsAreValidated(String kind, String selector, String error) {
        assertThatThrownBy(() -> selecting(kind, selector)).hasMessageContaining(error);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    field | {'rawSelector':'a=b'} |
                    field | {'rawSelector':'a'} | ignored
                    label | {'rawSelector':'a in'} | ignored
                    field | {'requirements':[{'key':'a','operator':'In','values':['b','c']}]} \
                      | ignored
                    label | {'requirements':[{'key':'a','operator':'In','values':['b','c']}]} |
                    label | {'requirements':[{'key':'a','operator':'Exists'},{'key':'b'}]} \
                      | partially ignored
                    """)
    void aSelectorThatIsLeftOutIsReported(String kind, String selector, String how) {
        String expected =
                "spec.resourceAttributes.%sSelector %s due to parse error".formatted(kind, how);

        assertThat(selecting(kind, selector).at("/status/evaluationError").asText(""))
                .isEqualTo(how == null ? "" : expected);
    }

    @Test
    void rulesAreThoseOfANamespace() {
        assertThatThrownBy(() -> review("SelfSubjectRulesReview", "{}"))
                .hasMessage("no namespace on request");
        assertThat(review("SelfSubjectRulesReview", "{'spec':{'namespace':'n'}}").path("status"))
                .isEqualTo(tree("{'resourceRules':[],'nonResourceRules':[],'incomplete':false}"));
    }

    @Test
    void admissionMayChangeAndRefuseAReviewButNotMoveIt() {
        assertThat(
                        admitted("/spec/resourceAttributes", "verb", "get")
                                .at("/status/allowed")
                                .asBoolean())
                .isTrue();
        assertThatThrownBy(() -> admitted("/spec", "user", "root")).hasMessage("not about root");
        assertThatThrownBy(() -> admitted("/metadata", "namespace", "other"))
                .hasMessageContaining("does not match the namespace sent");
    }

    /// A review of a namespace in which admission sets one field.
    private static JsonNode admitted(String parent, String field, String value) {
        var plugin =
                new AdmissionPlugin() {
                    @Override
                    public void mutate(AdmissionRequest request) {
                        request.object().withObject(parent).put(field, value);
                    }

                    @Override
                    public void validate(AdmissionRequest request) {
                        if (request.object().at("/spec/user").asText().equals("root")) {
                            throw ApiErrors.badRequest("not about root");
                        }
                    }
                };
        String question = "{'spec':{'groups':['developers']," + PODS.replace("get", "list") + "}}";
        return new Reviews(
                        AUTHORIZER,
                        _ -> new AuthenticationResult.Absent(),
                        new AdmissionChain(List.of(plugin)),
                        InstantSource.system())
                .resources()
                .getLast()
                .create(ANNA, "n", tree(question), WriteOptions.DEFAULT)
                .tree();
    }

    private static JsonNode selecting(String kind, String selector) {
        return review(
                "SelfSubjectAccessReview",
                "{'spec':{'resourceAttributes':{'%sSelector':%s}}}".formatted(kind, selector));
    }

    private static JsonNode localReview(String namespace, String spec) {
        ObjectNode question =
                tree("{'metadata':{'namespace':'" + namespace + "'},'spec':{" + spec + "}}");
        return review("LocalSubjectAccessReview", ANNA.requester(), "n", question);
    }

    private static boolean allowed(String kind, String spec) {
        return review(kind, "{'spec':{" + spec + "}}").at("/status/allowed").asBoolean();
    }

    private static JsonNode review(String kind, String question) {
        return review(kind, ANNA.requester(), "", tree(question));
    }

    private static JsonNode review(
            String kind, User requester, String namespace, ObjectNode question) {
        Resource reviews =
                new Reviews(
                                AUTHORIZER,
                                _ -> new AuthenticationResult.Absent(),
                                new AdmissionChain(List.of()),
                                InstantSource.system())
                        .resources().stream()
                                .filter(each -> each.definition().kind().kind().equals(kind))
                                .findFirst()
                                .orElseThrow();
        return reviews.create(
                        new RequestContext(requester, _ -> {}),
                        namespace,
                        question.put("kind", kind),
                        WriteOptions.DEFAULT)
                .tree();
    }
}
