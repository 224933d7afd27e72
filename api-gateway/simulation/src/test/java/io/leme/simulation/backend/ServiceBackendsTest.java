package io.leme.simulation.backend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.ClusterFixture;
import io.leme.controllers.informer.ControllerContext;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.backend.ServiceBackend;
import io.leme.machinery.backend.SimulatedWebhook;
import io.leme.machinery.backend.SimulatedWebhook.Phase;
import io.leme.machinery.meta.NamespacedName;
import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ServiceBackendsTest extends ClusterFixture {
    private static final NamespacedName HOOK = new NamespacedName("default", "hook");
    private static final String REVIEW =
            "{request: {uid: u, object: {}, desiredAPIVersion: a/v2,"
                    + " objects: [{apiVersion: a/v1, spec: 1}]}}";

    private final LocalPortSeal seal = new LocalPortSeal(() -> Optional.of(new byte[] {1}));
    private ServiceBackends backends;
    private ServiceBackends strict;

    @BeforeEach
    void installAChart() {
        ControllerContext context = run(_ -> {});
        backends = new ServiceBackends(context, new LocalPorts(context, seal), false);
        strict = new ServiceBackends(context, new LocalPorts(context, seal), true);
        create(ApiKind.NODE, "metadata: {name: sim, labels: {simulation.leme.io/node: 'true'}}");
        create(
                ApiKind.SERVICE,
                """
                metadata: {name: hook}
                spec:
                  selector: {app: hook}
                  ports:
                  - {name: https, port: 443, targetPort: web}
                  - {name: typo, port: 444, targetPort: wbe}
                  - {name: other, port: 445, targetPort: 9444}
                """);
        pod("a", "sim");
    }

    @Test
    void aSimulatedWebhookAdmitsAndSaysSoOnce() throws Exception {
        JsonNode response = answer("a.b.c", Phase.VALIDATION);
        answer("a.b.c", Phase.VALIDATION);
        settle();

        assertThat(response.path("allowed").asBoolean()).isTrue();
        String warning = response.at("/warnings/0").asText();
        assertThat(warning)
                .contains("a.b.c", WebhookAnswer.ANNOTATION, "--strict-simulation")
                .doesNotContain("declare");
        assertThat(events("hook")).containsExactly("SimulatedService: " + warning);
        assertThat(list(ApiKind.EVENT).getFirst().tree().path("count").asInt()).isOne();
        assertThat(answer(backends, 445, "a.b.c", Phase.MUTATION).at("/warnings/0").asText())
                .contains("do not declare its target port 9444");
    }

    @Test
    void annotationsGiveTheAnswers() throws Exception {
        annotate(
                ApiKind.SERVICE,
                "hook",
                WebhookAnswer.ANNOTATION,
                """
                "*": {deny: closed, warnings: careful}
                m.*: {patch: [{op: remove, path: /a}]}
                m.fail.x: fail
                m.slow.x: timeout
                """);

        assertThat(answer("a.b.c", Phase.VALIDATION))
                .isEqualTo(
                        yaml(
                                "{uid: u, warnings: [careful], allowed: false,"
                                        + " status: {code: 403, reason: Forbidden,"
                                        + " message: closed}}"));
        assertThat(
                        Base64.getDecoder()
                                .decode(answer("m.b.c", Phase.MUTATION).path("patch").asText()))
                .asString()
                .contains("remove");
        assertThat(answer("m.b.c", Phase.VALIDATION).has("patch")).isFalse();
        assertThat(answer("conversion", Phase.CONVERSION).at("/convertedObjects/0"))
                .isEqualTo(yaml("{apiVersion: a/v2, spec: 1}"));
        assertThatThrownBy(() -> answer("m.fail.x", Phase.MUTATION)).hasMessageContaining("fails");
        assertThatThrownBy(() -> answer("m.slow.x", Phase.MUTATION))
                .isInstanceOf(IOException.class)
                .hasMessage("context deadline exceeded");

        annotate(ApiKind.POD, "a", WebhookAnswer.ANNOTATION, "allow");
        assertThat(answer("a.b.c", Phase.VALIDATION))
                .isEqualTo(yaml("{uid: u, allowed: true, warnings: []}"));
        for (String invalid :
                List.of(
                        "",
                        "{",
                        "{dney: x}",
                        "{deny: x, fail: y}",
                        "{a.b.c: allow, deny: x}",
                        "{patch: x}")) {
            annotate(ApiKind.POD, "a", WebhookAnswer.ANNOTATION, invalid);
            assertThatThrownBy(() -> answer("a.b.c", Phase.VALIDATION))
                    .hasMessageContaining("webhook of Pod default/a is not valid");
        }
    }

    @Test
    void aStrictSimulationAnswersOnlyAsItIsTold() throws Exception {
        assertThatThrownBy(() -> answer(strict, 443, "a.b.c", Phase.VALIDATION))
                .hasMessageContaining("--strict-simulation is set");

        annotate(ApiKind.SERVICE, "hook", WebhookAnswer.ANNOTATION, "allow");
        assertThat(answer(strict, 443, "a.b.c", Phase.VALIDATION).path("allowed").asBoolean())
                .isTrue();
    }

    @Test
    void mistakesAndRealPodsAreNotSimulated() throws Exception {
        assertThat(backends.backend(new NamespacedName("default", "absent"), 443)).isEmpty();
        assertThat(backends.backend(HOOK, 8443)).isEmpty();
        assertThatThrownBy(() -> backends.backend(HOOK, 444))
                .hasMessage("no endpoints available for service \"hook\"");

        setReady("a", false);
        assertThatThrownBy(() -> backends.backend(HOOK, 443))
                .hasMessageStartingWith("no endpoints");

        setReady("a", true);
        pod("b", "real");
        assertThat(backends.backend(HOOK, 443)).isEmpty();

        setReady("b", false);
        create(
                ApiKind.ENDPOINT_SLICE,
                "{metadata: {name: own, labels: {kubernetes.io/service-name: hook}},"
                        + " addressType: IPv4}");
        assertThat(backends.backend(HOOK, 443)).isEmpty();
    }

    @Test
    void aLocalPortCountsOnlyWithItsOwnSeal() throws Exception {
        annotate(ApiKind.SERVICE, "hook", LocalPortList.ANNOTATION, "https=1001");
        assertThat(localPort(443)).isZero();

        String sealed = seal.of("Service", HOOK, "https=1001").orElseThrow();
        annotate(ApiKind.SERVICE, "hook", LocalPortSeal.ANNOTATION, sealed);
        assertThat(localPort(443)).isEqualTo(1001);
        assertThat(localPort(445)).isZero();

        annotate(ApiKind.SERVICE, "hook", LocalPortList.ANNOTATION, "https=1002");
        annotate(ApiKind.POD, "a", LocalPortList.ANNOTATION, "https=1001");
        annotate(ApiKind.POD, "a", LocalPortSeal.ANNOTATION, sealed);
        assertThat(localPort(443)).isZero();
    }

    private int localPort(int port) throws IOException {
        return backends.backend(HOOK, port).orElseThrow()
                        instanceof ServiceBackend.LocalProgram program
                ? program.address().getPort()
                : 0;
    }

    private JsonNode answer(String webhook, Phase phase) throws Exception {
        return answer(backends, 443, webhook, phase);
    }

    private static JsonNode answer(ServiceBackends of, int port, String webhook, Phase phase)
            throws Exception {
        var pod = (ServiceBackend.SimulatedPod) of.backend(HOOK, port).orElseThrow();
        return pod.webhook()
                .answer(new SimulatedWebhook.Call(webhook, phase, yaml(REVIEW), Duration.ZERO))
                .path("response");
    }

    private void annotate(ApiKind kind, String name, String key, String value) {
        ObjectNode patch = yaml("{}");
        patch.withObject("/metadata/annotations").put(key, value);
        patch(kind, name, patch.toString());
    }

    private void pod(String name, String node) {
        create(
                ApiKind.POD,
                """
                metadata: {name: %s, labels: {app: hook}}
                spec:
                  nodeName: %s
                  containers: [{name: a, image: a, ports: [{name: web, containerPort: 9443}]}]
                """
                        .formatted(name, node));
        setReady(name, true);
    }
}
