package io.leme.gateway.review;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionChain;
import io.leme.gateway.authn.AuthenticationResult;
import io.leme.gateway.authn.Authenticator;
import io.leme.gateway.authz.BuiltInRules;
import io.leme.gateway.kind.GatewayWrites;
import io.leme.gateway.registry.Resource;
import io.leme.machinery.meta.User;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TokenReviewTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String GATEWAY = "gateway";

    /// Knows every token, for one audience each: its own text.
    private static final Authenticator BY_AUDIENCE =
            credentials -> {
                String token = credentials.bearerToken().orElseThrow();
                boolean matches =
                        credentials.audiences().isEmpty()
                                ? token.equals(GATEWAY)
                                : credentials.audiences().contains(token);
                return matches
                        ? new AuthenticationResult.Known(
                                new User("jane", "", List.of()), List.of(token))
                        : new AuthenticationResult.Refused("for others");
            };

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "vault        | ['vault', 'bank'] | true",
                "vault        | ['bank']          | false",
                "vault        | []                | false",
                GATEWAY + " | []                | true",
                GATEWAY + " | ['vault']         | false",
            })
    void aTokenIsJudgedForTheAudiencesThatAsk(String token, String audiences, boolean known)
            throws IOException {
        String question = "{'spec': {'token': '%s', 'audiences': %s}}".formatted(token, audiences);

        ObjectNode status = review(question.replace('\'', '"'));

        assertThat(status.path("authenticated").asBoolean()).isEqualTo(known);
        assertThat(status.path("audiences").path(0).asText("")).isEqualTo(known ? token : "");
        assertThat(status.path("audiences").size()).isEqualTo(known ? 1 : 0);
    }

    @Test
    void aTokenIsReadLikeThatOfAHeader() throws IOException {
        assertThat(
                        review("{\"spec\":{\"token\":\"gateway\\n\"}}")
                                .path("authenticated")
                                .asBoolean())
                .isTrue();
        assertThat(review("{\"spec\":{\"token\":\" gateway\"}}"))
                .hasToString("{\"user\":{},\"error\":\"invalid bearer token\"}");
        assertThat(review("{\"spec\":{\"token\":\"vault\"}}").path("error").asText())
                .isEqualTo("[invalid bearer token, for others]");
    }

    private static ObjectNode review(String question) throws IOException {
        Resource reviews =
                new Reviews(
                                new BuiltInRules(),
                                BY_AUDIENCE,
                                new AdmissionChain(List.of()),
                                InstantSource.system())
                        .resources().stream()
                                .filter(each ->
                                        each.definition().kind().kind().equals("TokenReview"))
                                .findFirst()
                                .orElseThrow();
        ObjectNode answer =
                GatewayWrites.create(reviews, "", (ObjectNode) JSON.readTree(question)).tree();
        return (ObjectNode) answer.path("status");
    }
}
