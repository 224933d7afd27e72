package io.leme.launcher.keys;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// What RFC 9110 and browsers ask of the REST API.
@Tag("server")
class HttpSemanticsOfKeysTest {
    @TempDir static Path folder;
    @AutoClose private static KeyCluster cluster;

    private String namespace;

    @BeforeAll
    static void start() throws Exception {
        cluster = new KeyCluster(folder, "--cors-allowed-origins=//shop\\.example$");
    }

    @BeforeEach
    void createNamespace() throws Exception {
        namespace = cluster.newNamespace();
    }

    @ParameterizedTest
    @EnumSource(HttpClient.Version.class)
    void headHasTheLengthOfTheValue(HttpClient.Version version) throws Exception {
        cluster.put(key(), "x".repeat(1000));

        var request = cluster.request(KeyCluster.ROOT, key()).version(version).HEAD().build();
        var response = cluster.http().send(request, HttpResponse.BodyHandlers.ofString());

        assertThat(response.headers().firstValue("content-length")).contains("1000");
        assertThat(response.body()).isEmpty();
    }

    /// `R` is the revision of the key.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    If-Match      | "1", "R"    | 200 | 200
                    If-Match      | "R","1",    | 200 | 200
                    If-Match      | "1", "2"    | 412 | 412
                    If-Match      | W/"R"       | 412 | 412
                    If-Match      | "a,b"       | 412 | 412
                    If-Match      | R           | 200 | 200
                    If-Match      | "R" "1"     | 400 | 400
                    If-Match      | ''          | 400 | 400
                    If-None-Match | "1", W/"R"  | 304 | 412
                    If-None-Match | *           | 304 | 412
                    If-None-Match | "1", "R0"   | 200 | 200
                    """)
    void conditionsAreListsOfTags(String field, String tags, int read, int write) throws Exception {
        String value = tags.replace("R", Long.toString(cluster.put(key(), "old")));

        assertThat(cluster.admin("GET", key(), "", field, value).statusCode()).isEqualTo(read);
        assertThat(cluster.admin("PUT", key(), "new", field, value).statusCode()).isEqualTo(write);
        assertThat(cluster.admin("GET", key(), "").body()).isEqualTo(write == 200 ? "new" : "old");
    }

    @Test
    void aConditionNeedsTheRightToRead() throws Exception {
        cluster.create(
                KeyCluster.RBAC + "/clusterroles",
                "{'metadata': {'name': 'writer'}, 'rules': [{'apiGroups': ['kv.leme.io'],"
                        + " 'resources': ['keys'], 'verbs': ['update', 'delete']}]}");
        cluster.bind("bob", namespace, "writer", "update");

        assertThat(cluster.send("bob", "PUT", key(), "").statusCode()).isEqualTo(200);
        for (String method : List.of("PUT", "DELETE")) {
            var refused = cluster.send("bob", method, key(), "", "If-None-Match", "*");
            assertThat(refused.statusCode()).isEqualTo(403);
            assertThat(refused.headers().firstValue("etag")).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"Content-Range, bytes 0-1/10, 400", "Content-Encoding, gzip, 415"})
    void aBodyThatIsNotTheValueIsRefused(String field, String value, int code) throws Exception {
        assertThat(cluster.admin("PUT", key(), "ab", field, value).statusCode()).isEqualTo(code);
        assertThat(cluster.admin("GET", key(), "").statusCode()).isEqualTo(404);
    }

    @ParameterizedTest
    @CsvSource({"/kv/default/a, 'GET, HEAD, PUT, DELETE'", "/txn/default, POST"})
    void aRefusedMethodIsAnsweredWithTheOthers(String path, String allowed) throws Exception {
        assertThat(cluster.admin("PATCH", path, "").headers().firstValue("allow"))
                .contains(allowed);
    }

    @Test
    void anUnknownCallerIsToldTheScheme() throws Exception {
        assertThat(
                        cluster.send("nobody", "GET", key(), "")
                                .headers()
                                .firstValue("www-authenticate"))
                .contains("Bearer realm=\"leme\"");
    }

    @Test
    void anAdmittedPageMayUseConditions() throws Exception {
        var fields =
                cluster.admin("OPTIONS", key(), "", "Origin", "https://shop.example").headers();

        assertThat(fields.firstValue("access-control-allow-headers").orElseThrow())
                .contains("If-Match", "If-None-Match", "Last-Event-ID");
        assertThat(fields.firstValue("access-control-expose-headers").orElseThrow())
                .contains("ETag");
    }

    private String key() {
        return "/kv/" + namespace + "/a";
    }
}
