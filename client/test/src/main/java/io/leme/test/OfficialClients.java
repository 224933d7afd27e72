package io.leme.test;

import io.kubernetes.client.openapi.ApiClient;
import io.kubernetes.client.util.ClientBuilder;
import io.kubernetes.client.util.credentials.AccessTokenAuthentication;
import java.util.Base64;

/// Clients of the official library, built without the kubeconfig for the reason that
/// [Fabric8Clients] has.
final class OfficialClients {
    private OfficialClients() {}

    /// Loads the library by building a client that is never used.
    static void load() {
        var unused = new ClientBuilder().setBasePath("https://localhost").build();
    }

    static ApiClient connect(KubernetesServer server, String token) {
        return new ClientBuilder()
                .setBasePath(server.url())
                .setCertificateAuthority(Base64.getDecoder().decode(server.authority()))
                .setAuthentication(new AccessTokenAuthentication(token))
                .build();
    }
}
