package io.leme.test.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.leme.test.BuiltLeme;
import io.leme.test.EnableLeme;
import io.leme.test.Leme;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("process")
class ServiceUrlTest {
    private static final String OBJECTS =
            """
            apiVersion: v1
            kind: Service
            metadata: {name: shop}
            spec:
              selector: {app: shop}
              ports: [{name: a, port: 80, targetPort: http}, {name: b, port: 81, targetPort: 9}]
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: shop}
            spec:
              selector: {matchLabels: {app: shop}}
              template:
                metadata:
                  labels: {app: shop}
                  annotations:
                    simulation.leme.io/http: "http: {/orders: {status: 201}, /bad: {state: 1}}"
                spec: {containers: [{name: a, image: a, ports: [{name: http, containerPort: 88}]}]}
            """;

    @BeforeAll
    static void install() {
        BuiltLeme.install();
    }

    /// Nested, so that the server starts after it is installed.
    @Nested
    @EnableLeme(nodes = 3)
    class WithNodes {

        @Test
        void aServiceAnswersAsTheAnnotationsOfItsPodSay(KubernetesClient client, Leme leme)
                throws Exception {
            client.resourceList(OBJECTS).create();

            String url = leme.serviceUrl("shop", 80);

            assertThat(get(url + "/orders").statusCode()).isEqualTo(201);
            assertThat(get(url + "/bad").body()).contains("simulation.leme.io/http is not valid");
            String closed = leme.serviceUrl(leme.namespace() + "/shop", 81);
            assertThatThrownBy(() -> get(closed)).isInstanceOf(IOException.class);
            assertThatThrownBy(() -> leme.serviceUrl("shop", 8080))
                    .hasMessageEndingWith("no TCP port 8080");
        }
    }

    private HttpResponse<String> get(String url) throws IOException, InterruptedException {
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create(url)).build(),
                        HttpResponse.BodyHandlers.ofString());
    }
}
