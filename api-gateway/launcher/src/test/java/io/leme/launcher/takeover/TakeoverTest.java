package io.leme.launcher.takeover;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.client.kv.ByteSequence;
import io.leme.common.lifecycle.Closer;
import io.leme.gateway.kind.stored.RecordedCluster;
import io.leme.launcher.cli.ConfiguredGateway;
import io.leme.launcher.cli.TestStore;
import io.leme.machinery.pki.PemFiles;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A gateway on a store that kube-apiserver has filled, in which some values are damaged too.
@Tag("server")
class TakeoverTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final List<RecordedCluster.Value> SERVED =
            RecordedCluster.values().stream().filter(each -> !each.path().isEmpty()).toList();
    private static final String UNSAFE =
            "{\"ignoreStoreReadErrorWithClusterBreakingPotential\":true}";

    /// Values that the gateway reads when it starts.
    private static final List<String> DAMAGED =
            List.of(
                    "namespaces/kube-public",
                    "priorityclasses/system-cluster-critical",
                    "clusterroles/system:node",
                    "clusterrolebindings/system:node",
                    "roles/kube-system/extension-apiserver-authentication-reader",
                    "configmaps/kube-system/extension-apiserver-authentication",
                    "flowschemas/catch-all",
                    "prioritylevelconfigurations/exempt",
                    "services/specs/default/kubernetes",
                    "services/endpoints/default/kubernetes",
                    "servicecidrs/kubernetes",
                    "ipaddresses/10.96.0.1",
                    "apiregistration.k8s.io/apiservices/v1.apps",
                    "apiextensions.k8s.io/customresourcedefinitions/as.example.com",
                    "minions/damaged",
                    "pods/default/damaged",
                    "events/default/damaged",
                    "secrets/default/damaged",
                    "secrets/");

    @AutoClose private static final Closer CLOSER = new Closer();
    private static TestStore store;
    private static ConfiguredGateway gateway;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        store = CLOSER.add(new TestStore(folder.resolve("store")));
        RecordedCluster.values().forEach(each -> put(each.key(), each.bytes()));
        DAMAGED.forEach(key -> put("/registry/" + key, new byte[] {1, 2, 3}));
        put(
                "/registry/leases/kube-system/kube-controller-manager",
                """
                {"kind":"Lease","apiVersion":"coordination.k8s.io/v1",
                 "metadata":{"name":"kube-controller-manager","namespace":"kube-system"}}
                """
                        .getBytes(StandardCharsets.UTF_8));
        JsonNode credentials = RecordedCluster.credentials();
        Path keys =
                Files.writeString(folder.resolve("sa.pub"), credentials.path("publicKey").asText());
        Path encryption =
                Files.writeString(
                        folder.resolve("encryption.json"),
                        credentials.path("encryption").toString());
        gateway =
                CLOSER.add(
                        new ConfiguredGateway(
                                folder.resolve("gateway"),
                                store.endpoint(),
                                "--service-account-key-file=" + keys,
                                "--service-account-signing-key-file=" + signingKey(folder),
                                "--service-account-issuer=https://kubernetes.default.svc.cluster.local",
                                "--encryption-provider-config=" + encryption,
                                "--service-cluster-ip-range=10.96.0.0/16",
                                "--allow-privileged=true",
                                "--event-ttl=0"));
        assertEventually(() -> assertThat(gateway.get("/readyz").body()).isEqualTo("ok"));
    }

    @Test
    void everyObjectIsServedAsKubeApiserverServedItAndCanBeWrittenBack() throws Exception {
        for (RecordedCluster.Value value : SERVED) {
            String read = gateway.get(value.path()).body();
            ObjectNode object = (ObjectNode) JSON.readTree(read);
            object.withObjectProperty("metadata").remove("resourceVersion");

            assertThat(object).as(value.path()).isEqualTo(value.answer());
            assertThat(JSON.readTree(gateway.send("PUT", value.path(), read).body()))
                    .as("an update without change")
                    .isEqualTo(JSON.readTree(read));
        }
    }

    @Test
    void tokensThatWereIssuedBeforeAreAccepted() throws Exception {
        for (JsonNode token : RecordedCluster.credentials().path("tokens")) {
            String review =
                    gateway.send(
                                    "POST",
                                    "/apis/authentication.k8s.io/v1/tokenreviews",
                                    "{\"spec\":{\"token\":" + token + "}}")
                            .body();

            assertThat(JSON.readTree(review).at("/status/user/username").asText())
                    .as(review)
                    .isEqualTo("system:serviceaccount:diff:default");
        }
    }

    @Test
    void deletingAnUnreadableValueTakesAVerbOfItsOwn() throws Exception {
        String path = "/api/v1/namespaces/default/secrets/damaged";
        grant("delete");
        assertEventually(() ->
                assertThat(deleteAsUser(path, "{}").body())
                        .contains("corrupt object", "/registry/secrets/default/damaged"));
        assertThat(deleteAsUser(path, UNSAFE).statusCode()).isEqualTo(403);
        assertThat(gateway.get("/api/v1/secrets").body()).contains("StorageReadError");
        assertThat(
                        gateway.send("DELETE", "/api/v1/namespaces/default/secrets", UNSAFE)
                                .statusCode())
                .isEqualTo(422);

        grant("unsafe-delete-ignore-read-errors");

        assertEventually(() -> assertThat(deleteAsUser(path, UNSAFE).statusCode()).isEqualTo(200));
        assertThat(gateway.get("/api/v1/secrets").statusCode()).isEqualTo(200);
    }

    @Test
    void anUnreadableWebhookConfigurationStopsWrites() throws Exception {
        String path = "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations";
        Callable<HttpResponse<String>> write =
                () ->
                        gateway.send(
                                "POST",
                                "/api/v1/namespaces/default/configmaps?dryRun=All",
                                "{\"metadata\":{\"name\":\"a\"}}");
        put("/registry/validatingwebhookconfigurations/damaged", new byte[] {1});
        assertThat(gateway.get(path).statusCode()).isEqualTo(500);

        assertThat(write.call().body()).contains("validatingwebhookconfigurations/damaged");

        gateway.send("DELETE", path + "/damaged", UNSAFE);
        assertThat(gateway.get(path).statusCode()).isEqualTo(200);
        assertThat(write.call().statusCode()).isEqualTo(201);
    }

    /// Another key than that of the recorded tokens, as after a rotation.
    private static Path signingKey(Path folder) throws Exception {
        var generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(1024);
        String pem = PemFiles.text(generator.generateKeyPair().getPrivate());
        return Files.writeString(folder.resolve("sa.key"), pem);
    }

    private static HttpResponse<String> deleteAsUser(String path, String options) throws Exception {
        return gateway.client().sendJson("DELETE", path, options, "Impersonate-User", "someone");
    }

    private static void grant(String verb) throws Exception {
        String rbac = "/apis/rbac.authorization.k8s.io/v1/namespaces/default/";
        gateway.create(
                rbac + "roles",
                """
                {"metadata":{"name":"%1$s"},
                 "rules":[{"apiGroups":[""],"resources":["secrets"],"verbs":["%1$s"]}]}
                """
                        .formatted(verb));
        gateway.create(
                rbac + "rolebindings",
                """
                {"metadata":{"name":"%1$s"},"roleRef":{"kind":"Role","name":"%1$s"},
                 "subjects":[{"kind":"User","name":"someone"}]}
                """
                        .formatted(verb));
    }

    private static void put(String key, byte[] value) {
        store.client().kv().put(ByteSequence.utf8(key), ByteSequence.copyOf(value));
    }
}
