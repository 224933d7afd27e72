package io.leme.launcher.history;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.leme.fixtures.Eventually;
import io.leme.fixtures.Promised;
import java.io.IOException;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.Test;

/// Who reaches what below `/console/`, and through a session of the console.
abstract class ConsoleAccessContract {
    private static final String NOBODY = "";
    private static final String CAROL = "carol-token";
    private static final String BOB = "bob-token";
    private static final String ROOT = "root-token";

    static HistoryGateway gateway;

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
        assertThat(code("GET", "/console/" + "a.".repeat(20_000) + "js", NOBODY)).isEqualTo(404);
        assertThat(code("GET", "/console/..%2Fconsole%2Fconsole.js", NOBODY)).isIn(400, 404);
        assertThat(code("PUT", "/console/console.js", NOBODY)).isEqualTo(405);
        assertThat(code("GET", "/api/v1/namespaces", NOBODY)).isEqualTo(401);
    }

    @Test
    void aSessionHasTheRightsOfItsUserUntilItSignsOut() throws Exception {
        gateway.write(
                "POST",
                HistoryGateway.RBAC + "/clusterroles",
                """
                {'metadata': {'name': 'console'}, 'rules': [
                 {'nonResourceURLs': ['/console/links'], 'verbs': ['post']},
                 {'apiGroups': [''], 'resources': ['namespaces'], 'verbs': ['list']}]}
                """);
        gateway.bind("carol", "", "console");
        Eventually.eventually(
                Promised.RULE_CHANGE, () -> code("POST", "/console/links", CAROL) == 201);
        String link = token("/console/links", CAROL);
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
        String[] asMaster = {
            "Authorization",
            "Bearer " + ROOT,
            "Impersonate-User",
            "bob",
            "Impersonate-Group",
            "system:masters"
        };

        assertThat(code("POST", "/console/links", NOBODY)).isEqualTo(401);
        assertThat(code("POST", "/console/links", BOB)).isEqualTo(403);
        assertThat(code("POST", "/console/links", session)).isEqualTo(403);
        assertThat(gateway.stranger().send("POST", "/console/links", "", asMaster).statusCode())
                .isEqualTo(403);
        assertThat(code("POST", "/console/sessions", ROOT)).isEqualTo(401);
    }

    @Test
    void signingInAndOutIsAuditedWithoutTokens() throws Exception {
        String link = token("/console/links", ROOT);
        String path = "/console/sessions?audited";
        String session = token(path, link);
        code("POST", path, link);
        code("DELETE", path, session);

        assertThat(gateway.auditLog().lines().filter(line -> line.contains(path)))
                .map(line -> new ObjectMapper().readTree(line))
                .map(event ->
                        event.path("verb").asText()
                                + " "
                                + event.at("/user/username").asText("-")
                                + " "
                                + event.at("/responseStatus/code"))
                .containsExactly("post root 201", "post - 401", "delete root 200");
        assertThat(gateway.auditLog()).doesNotContain(link, session);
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
                ? gateway.stranger().send(method, path, "", "Accept", "*/*")
                : gateway.stranger().send(method, path, "", "Authorization", "Bearer " + bearer);
    }
}
