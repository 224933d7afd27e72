package io.leme.launcher.process.kubectl;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.leme.launcher.process.GatewayOfItsOwn;
import io.leme.launcher.process.KeyFolders;
import io.leme.machinery.pki.CertificateProfile;
import io.leme.machinery.pki.ClientTls;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.machinery.pki.PkiDirectory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `kubectl` with a kind whose two versions a service converts: in v1 a boat has a colour, in v2 a
/// paint. The kinds stay when their service has ended, and then nobody can list all there is.
@Tag("process")
@GatewayOfItsOwn
class KubectlConversionTest extends KubectlAndGateway {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String VERSION =
            """
              - name: %1$s
                served: true
                storage: %2$s
                schema:
                  openAPIV3Schema:
                    type: object
                    properties:
                      spec:
                        type: object
                        required: [%3$s]
                        properties: {%3$s: {type: string}}
            """;

    private final AtomicInteger calls = new AtomicInteger();
    private HttpsServer service;
    private String authority;

    @BeforeEach
    void startTheService() throws Exception {
        PkiDirectory keys = KeyFolders.open(folder.resolve("webhook"));
        IdentityFiles identity =
                keys.identity(
                        "webhook", CertificateProfile.server("webhook", List.of("127.0.0.1")));
        authority =
                Base64.getEncoder().encodeToString(Files.readAllBytes(keys.authorityCertificate()));
        service = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        service.setHttpsConfigurator(
                new HttpsConfigurator(ClientTls.trustingAll(Optional.of(identity.read()))));
        service.createContext("/convert", this::convert);
        service.start();
    }

    @AfterEach
    void stopTheService() {
        service.stop(0);
    }

    @Test
    void aServiceConvertsBetweenTheVersionsOfAKind() throws Exception {
        run("apply -f " + file("definition", definition("convert.example")));
        String boats = boat("one", "red") + "---\n" + boat("two", "blue");
        assertEventually(() -> run("get boats.v1.convert.example"));

        assertThat(run("create -f " + file("boats", boats)))
                .isEqualTo("boat.convert.example/one created\nboat.convert.example/two created\n");
        assertThat(run("get boats.v2.convert.example one -o jsonpath={.apiVersion}:{.spec.paint}"))
                .isEqualTo("convert.example/v2:red");
        assertThat(run("get boats.v1.convert.example one -o jsonpath={.apiVersion}:{.spec.colour}"))
                .isEqualTo("convert.example/v1:red");
        assertThat(run("patch boats.v1.convert.example one --type=merge -p " + patch("green")))
                .isEqualTo("boat.convert.example/one patched\n");
        int before = calls.get();
        assertThat(run("get boats.v1.convert.example -o jsonpath={.items[*].spec.colour}"))
                .isEqualTo("green blue");
        assertThat(calls.get()).as("calls for a list").isEqualTo(before + 1);

        assertThat(kubectl.run("create -f " + file("sunk", boat("three", "sunk"))).output())
                .contains(
                        "conversion webhook for convert.example/v2, Kind=Boat failed:"
                                + " no such colour");
        service.stop(0);
        assertThat(kubectl.run("get boats.v1.convert.example one").output())
                .contains("conversion webhook for convert.example/v2, Kind=Boat failed: Post");
    }

    /// One version after the other is the one that objects are stored in.
    @Test
    void whatIsStoredInAnotherVersionStaysWhole() throws Exception {
        run("apply -f " + file("moving", definition("moving.example")));
        assertEventually(() -> run("get boats.v1.moving.example"));
        String boat = boat("one", "red").replace("convert.example", "moving.example");
        run("create -f " + file("moved", boat));

        run("patch crd boats.moving.example --type=json -p " + stored(0, true, 1, false));
        assertEventually(() ->
                assertThat(run("get crd boats.moving.example -o jsonpath={.status.storedVersions}"))
                        .contains("v1"));
        run("patch boats.v2.moving.example one --type=merge -p {\"spec\":{\"paint\":\"white\"}}");
        run("label boats.v1.moving.example one afloat=yes");

        assertThat(run("get boats.v1.moving.example one -o jsonpath={.spec}"))
                .isEqualTo("{\"colour\":\"white\"}");
        assertThat(run("get boats.v2.moving.example one -o jsonpath={.spec}"))
                .isEqualTo("{\"paint\":\"white\"}");
    }

    @Test
    void whoeverAppliesInOneVersionOwnsItInTheOther() throws Exception {
        run("apply -f " + file("owned", definition("owned.example")));
        assertEventually(() -> run("get boats.v1.owned.example"));
        String first = boat("one", "red").replace("convert.example", "owned.example");
        String second =
                first.replace("example/v1", "example/v2").replace("colour: red", "paint: blue");
        run("apply --server-side --field-manager=first -f " + file("first", first));

        assertThat(
                        kubectl.run(
                                        "apply --server-side --field-manager=second -f "
                                                + file("second", second))
                                .output())
                // The field has its name in the version of its owner.
                .contains("conflict with \"first\": .spec.colour");
    }

    /// As in Kubernetes, whoever reads gets what would be filled in today.
    @Test
    void aDefaultThatCameLaterIsThereWhenAnObjectIsRead() throws Exception {
        run("apply -f " + file("manned", definition("manned.example")));
        assertEventually(() -> run("get boats.v1.manned.example"));
        String boat = boat("one", "red").replace("convert.example", "manned.example");
        run("create -f " + file("unmanned", boat));
        String crew = "/spec/versions/1/schema/openAPIV3Schema/properties/spec/properties/crew";

        run(
                "patch crd boats.manned.example --type=json -p "
                        + "[{\"op\":\"add\",\"path\":\"%s\",".formatted(crew)
                        + "\"value\":{\"type\":\"integer\",\"default\":4}}]");

        assertEventually(() ->
                assertThat(run("get boats.v2.manned.example -o jsonpath={.items[*].spec.crew}"))
                        .isEqualTo("4"));
        assertThat(run("get boats.v1.manned.example one -o jsonpath={.spec}"))
                .isEqualTo("{\"colour\":\"red\"}");
    }

    private static String stored(int one, boolean first, int other, boolean second) {
        String step = "{\"op\":\"replace\",\"path\":\"/spec/versions/%d/storage\",\"value\":%s}";
        return "[" + step.formatted(one, first) + "," + step.formatted(other, second) + "]";
    }

    private String definition(String group) {
        String url = "https://127.0.0.1:" + service.getAddress().getPort() + "/convert";
        return """
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: boats.%1$s}
        spec:
          group: %1$s
          scope: Namespaced
          names: {plural: boats, kind: Boat}
          conversion:
            strategy: Webhook
            webhook:
              conversionReviewVersions: [v1]
              clientConfig: {url: "%2$s", caBundle: %3$s}
          versions:
        """
                        .formatted(group, url, authority)
                + VERSION.formatted("v1", "false", "colour")
                + VERSION.formatted("v2", "true", "paint");
    }

    private static String boat(String name, String colour) {
        return """
        apiVersion: convert.example/v1
        kind: Boat
        metadata: {name: %s}
        spec: {colour: %s}
        """
                .formatted(name, colour);
    }

    private static String patch(String colour) {
        return "{\"spec\":{\"colour\":\"" + colour + "\"}}";
    }

    /// The service: a review in, a review out.
    private void convert(HttpExchange exchange) throws IOException {
        calls.incrementAndGet();
        JsonNode request = JSON.readTree(exchange.getRequestBody()).path("request");
        String version = request.path("desiredAPIVersion").asText();
        ObjectNode review = JSON.createObjectNode();
        review.put("kind", "ConversionReview").put("apiVersion", "apiextensions.k8s.io/v1");
        ObjectNode response = review.putObject("response");
        response.set("uid", request.path("uid"));
        ObjectNode result = response.putObject("result").put("status", "Success");
        ArrayNode converted = response.putArray("convertedObjects");
        for (JsonNode object : request.path("objects")) {
            ObjectNode spec = (ObjectNode) object.path("spec");
            JsonNode colour = spec.has("colour") ? spec.path("colour") : spec.path("paint");
            if (colour.asText().equals("sunk")) {
                result.put("status", "Failure").put("message", "no such colour");
            }
            spec.remove(List.of("colour", "paint"));
            spec.set(version.endsWith("v1") ? "colour" : "paint", colour);
            converted.add(((ObjectNode) object).put("apiVersion", version));
        }
        byte[] body = JSON.writeValueAsBytes(review);
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }
}
