package io.leme.controllers.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.controllers.ClusterFixture;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.apiclient.KubeObject;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class AccountTokenSecretsTest extends ClusterFixture {
    private static final String SECRET =
            """
            metadata: {name: s, annotations: {kubernetes.io/service-account.name: robot}}
            type: kubernetes.io/service-account-token
            stringData: {%s}
            """;

    @Test
    void aSecretIsFilledAndEndsWithItsAccount() {
        run(context -> AccountTokenSecrets.register(context, Optional.empty()));
        KubeObject account = create(ApiKind.SERVICE_ACCOUNT, "metadata: {name: robot}");
        create(ApiKind.SECRET, SECRET.formatted("token: kept"));
        create(ApiKind.CONFIG_MAP, "{metadata: {name: kube-root-ca.crt}, data: {ca.crt: ca}}");

        KubeObject secret = get(ApiKind.SECRET, "s");
        assertThat(secret.annotation("kubernetes.io/service-account.uid")).hasValue(account.uid());
        assertThat(secret.tree().path("data").valueStream().map(Base64Text::decode))
                .containsExactlyInAnyOrder("kept", "default", "ca");
        delete(ApiKind.SERVICE_ACCOUNT, "robot");

        assertThat(list(ApiKind.SECRET)).isEmpty();
    }

    @Test
    void aMissingTokenIsRequestedBoundToItsSecret() {
        var bound = new AtomicReference<String>();
        intercept(request -> {
            if (request instanceof ApiRequest.Post post) {
                bound.set(post.body().at("/spec/boundObjectRef/uid").asText());
            }
        });
        run(context -> AccountTokenSecrets.register(context, Optional.empty()));
        create(ApiKind.SERVICE_ACCOUNT, "metadata: {name: robot}");

        KubeObject secret = create(ApiKind.SECRET, SECRET.formatted(""));

        assertThat(bound).hasValue(secret.uid());
    }
}
