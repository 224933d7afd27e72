package io.leme.test.service;

import static io.leme.fixtures.Eventually.assertEventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.api.model.admission.v1.AdmissionReview;
import io.fabric8.kubernetes.api.model.admission.v1.AdmissionReviewBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.leme.test.BuiltLeme;
import io.leme.test.EnableLeme;
import io.leme.test.Leme;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

@Tag("process")
@ExtendWith(RouteServiceTest.Installation.class)
@EnableLeme(nodes = 3)
class RouteServiceTest {
    private static final String CHART =
            """
            apiVersion: v1
            kind: Pod
            metadata: {name: hook, labels: {app: hook}}
            spec: {containers: [{name: a, image: a}]}
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: hook}
            spec: {selector: {app: hook}, ports: [{port: 443, targetPort: 9443}]}
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingWebhookConfiguration
            metadata: {name: NAMESPACE}
            webhooks:
            - name: check.boats.example
              sideEffects: None
              admissionReviewVersions: [v1]
              clientConfig: {service: {namespace: NAMESPACE, name: hook}}
              namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: NAMESPACE}}
              rules: [{apiGroups: [""], apiVersions: [v1], operations: ["*"], resources: [secrets]}]
            """;
    private static final String SECRET =
            "apiVersion: v1\nkind: Secret\nmetadata: {generateName: s-}";

    /// Runs before the server is started.
    static final class Installation implements BeforeAllCallback {
        @Override
        public void beforeAll(ExtensionContext context) {
            BuiltLeme.install();
        }
    }

    @Test
    void oneLineSendsAWebhookToTheTest(Leme leme, KubernetesClient client) throws IOException {
        String namespace = leme.namespace();
        var chart = client.resourceList(CHART.replace("NAMESPACE", namespace));
        var operator =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        operator.createContext("/", RouteServiceTest::deny);
        operator.start();
        try {
            chart.create();

            leme.routeService("hook", 443, "http://127.0.0.1:" + operator.getAddress().getPort());
            assertEventually(() ->
                    assertThatThrownBy(client.resource(SECRET)::create)
                            .hasMessageContaining("denied the request: by the test"));
            assertThatThrownBy(() -> leme.routeService(namespace + "/hook", 80, 9443))
                    .hasMessageContaining("the Service has no port 80");

            leme.routeService("hook", 443, "");
            client.resource(SECRET).create();
        } finally {
            chart.delete();
            operator.stop(0);
        }
    }

    private static void deny(HttpExchange exchange) throws IOException {
        try (exchange) {
            var review = Serialization.unmarshal(exchange.getRequestBody(), AdmissionReview.class);
            var answer =
                    new AdmissionReviewBuilder()
                            .withNewResponse()
                            .withUid(review.getRequest().getUid())
                            .withAllowed(false)
                            .withStatus(new StatusBuilder().withMessage("by the test").build())
                            .endResponse()
                            .build();
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(Serialization.asJson(answer).getBytes(UTF_8));
        }
    }
}
