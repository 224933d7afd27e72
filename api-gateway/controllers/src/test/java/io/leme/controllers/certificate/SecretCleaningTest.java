package io.leme.controllers.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.controllers.ClusterFixture;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/// What the controllers of tokens do when their evidence is old, unreadable or wrongly dated.
class SecretCleaningTest extends ClusterFixture {
    @Test
    void aBootstrapTokenThatWasJustExtendedStays() {
        createBootstrapToken();
        intercept(_ ->
                admin.patch(
                        get(ApiKind.SECRET, "kube-system/t"),
                        "",
                        yaml("stringData: {expiration: '2999-01-01T00:00:00Z'}")));

        advanceSeconds(60);

        assertThat(names(ApiKind.SECRET)).containsExactly("t");
    }

    @Test
    void aBootstrapTokenOutlastsAClockThatIsBrieflyAhead() {
        createBootstrapToken();

        stepTimeOfDay(Duration.ofDays(365));
        advanceSeconds(59);
        assertThat(names(ApiKind.SECRET)).containsExactly("t");
        stepTimeOfDay(Duration.ofDays(-365));
        advanceSeconds(1);
        assertThat(names(ApiKind.SECRET)).isEmpty();
    }

    @Test
    void theSecretOfAnUnreadableAccountStays() {
        createAccountToken();
        damage(ApiKind.SERVICE_ACCOUNT, "robot");

        run(context -> AccountTokenSecrets.register(context, Optional.empty()));

        assertThat(names(ApiKind.SECRET)).containsExactly("s");
    }

    @Test
    void aTokenFromAWrongYearIsRequestedAgain() {
        createAccountToken();
        var requested = new AtomicInteger();
        intercept(request -> requested.addAndGet(request instanceof ApiRequest.Post ? 1 : 0));
        run(context -> AccountTokenSecrets.register(context, Optional.empty()));
        assertThat(requested).hasValue(0);

        stepTimeOfDay(Duration.ofDays(-365));

        assertThat(requested).hasPositiveValue();
    }

    private void createBootstrapToken() {
        run(BootstrapTokenCleaner::register);
        create(
                ApiKind.SECRET,
                """
                metadata: {name: t, namespace: kube-system}
                type: bootstrap.kubernetes.io/token
                stringData: {expiration: '%s'}
                """
                        .formatted(START.plusSeconds(60)));
    }

    private void createAccountToken() {
        create(ApiKind.SERVICE_ACCOUNT, "metadata: {name: robot}");
        create(
                ApiKind.SECRET,
                """
                metadata: {name: s, annotations: {kubernetes.io/service-account.name: robot}}
                type: kubernetes.io/service-account-token
                """);
        String claims =
                "{nbf: %d, kubernetes.io: {secret: {uid: '%s'}}}"
                        .formatted(START.getEpochSecond(), get(ApiKind.SECRET, "s").uid());
        patch(
                ApiKind.SECRET,
                "s",
                "stringData: {token: %s.%s.AAAA}".formatted(encode("alg: RS256"), encode(claims)));
    }

    private static String encode(String fields) {
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(yaml(fields).toString().getBytes(StandardCharsets.UTF_8));
    }
}
