package io.leme.launcher.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.leme.common.lifecycle.Closer;
import io.leme.fixtures.Eventually;
import io.leme.launcher.cli.ConfiguredGateway;
import io.leme.launcher.cli.TestStore;
import io.leme.launcher.process.RawClient;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Who reaches what below `/console/`, and through a session of the console.
@Tag("server")
class ConsoleAccessTest {
    private static final String NOBODY = "";
    private static final String ALICE = "token-of-alice";
    private static final String BOB = "token-of-bob";
    private static final String ROOT = "token-of-root";
    private static final Closer CLOSER = new Closer();

    private static RawClient browser;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        Path tokens =
                Files.writeString(
                        folder.resolve("tokens.csv"),
                        "%s,alice,1\n%s,bob,2\n%s,root,3,system:masters\n"
                                .formatted(ALICE, BOB, ROOT));
        TestStore store = CLOSER.add(new TestStore(folder.resolve("store")));
        var gateway =
                CLOSER.add(
                        new ConfiguredGateway(
                                folder.resolve("gateway"),
                                store.endpoint(),
                                "--console",
                                "--authorization-mode=RBAC",
                                "--token-auth-file=" + tokens));
        String withoutCertificate =
                Files.readString(gateway.kubeconfig())
                        .replaceAll(" *client-(certificate|key).*\n", "");
        browser = CLOSER.add(RawClient.of(withoutCertificate));
        String rbac = "/apis/rbac.authorization.k8s.io/v1/";
        gateway.create(
                rbac + "clusterroles",
                """
                {"metadata": {"name": "console"}, "rules": [
                  {"nonResourceURLs": ["/console/links"], "verbs": ["post"]},
                  {"apiGroups": [""], "resources": ["namespaces"], "verbs": ["list"]}]}
                """);
        gateway.create(
                rbac + "clusterrolebindings",
                """
                {"metadata": {"name": "console"}, "subjects": [{"kind": "User", "name": "alice"}],
                 "roleRef": {"kind": "ClusterRole", "name": "console"}}
                """);
        Eventually.eventually(() -> code("POST", "/console/links", ALICE) == 201);
    }

    @AfterAll
    static void stop() {
        CLOSER.close();
    }

    @Test
    void anybodyGetsThePageUnderAStrictPolicy() throws Exception {
        HttpResponse<String> page = send("GET", "/console/", NOBODY);

        assertThat(page.statusCode()).isEqualTo(200);
        assertThat(page.headers().firstValue("content-security-policy").orElseThrow())
                .contains(
                        "default-src 'none'",
                        "frame-ancestors 'none'",
                        "script-src 'self' 'sha256-")
                .doesNotContain("unsafe");
        assertThat(page.headers().firstValue("x-content-type-options")).contains("nosniff");
    }

    @Test
    void nothingButItsFilesIsServedWithoutCredentials() {
        assertThat(code("GET", "/console/absent.js", NOBODY)).isEqualTo(404);
        assertThat(code("GET", "/console/lib/", NOBODY)).isEqualTo(404);
        assertThat(code("GET", "/console/..%2Fconsole%2Fconsole.js", NOBODY)).isIn(400, 404);
        assertThat(code("PUT", "/console/console.js", NOBODY)).isEqualTo(405);
        assertThat(code("GET", "/api/v1/namespaces", NOBODY)).isEqualTo(401);
    }

    @Test
    void aSessionHasTheRightsOfItsUserUntilItSignsOut() throws Exception {
        String link = token("/console/links", ALICE);
        String session = token("/console/sessions", link);

        assertThat(code("POST", "/console/sessions", link)).isEqualTo(401);
        assertThat(code("GET", "/api/v1/namespaces", session)).isEqualTo(200);
        assertThat(code("GET", "/api/v1/secrets", session)).isEqualTo(403);

        assertThat(code("DELETE", "/console/sessions", session)).isEqualTo(200);
        assertThat(code("GET", "/api/v1/namespaces", session)).isEqualTo(401);
    }

    @Test
    void aLinkNeedsAPermissionAndTheUsersOwnCredentials() throws Exception {
        String session = token("/console/sessions", token("/console/links", ROOT));
        String[] asAlice = {"Authorization", "Bearer " + ROOT, "Impersonate-User", "alice"};

        assertThat(code("POST", "/console/links", NOBODY)).isEqualTo(401);
        assertThat(code("POST", "/console/links", BOB)).isEqualTo(403);
        assertThat(code("POST", "/console/links", session)).isEqualTo(403);
        assertThat(browser.send("POST", "/console/links", "", asAlice).statusCode()).isEqualTo(403);
        assertThat(code("POST", "/console/sessions", ROOT)).isEqualTo(401);
    }

    private static String token(String path, String bearer) throws Exception {
        HttpResponse<String> response = send("POST", path, bearer);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
        return new ObjectMapper().readTree(response.body()).path("token").asText();
    }

    private static int code(String method, String path, String bearer) {
        try {
            return send(method, path, bearer).statusCode();
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private static HttpResponse<String> send(String method, String path, String bearer)
            throws IOException, InterruptedException {
        return bearer.isEmpty()
                ? browser.send(method, path, "", "Accept", "*/*")
                : browser.send(method, path, "", "Authorization", "Bearer " + bearer);
    }
}
