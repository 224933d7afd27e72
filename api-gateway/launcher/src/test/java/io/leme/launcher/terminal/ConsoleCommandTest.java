package io.leme.launcher.terminal;

import static io.leme.client.kv.ByteSequence.utf8;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.leme.client.auth.Auth;
import io.leme.client.auth.Permission;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyRange;
import io.leme.launcher.cli.TestStore;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The server of `leme console --endpoints`, for a user with scattered permissions. The browser
/// tests of the module `console` cover its pages.
@Tag("server")
class ConsoleCommandTest {
    private static TestStore store;
    private static TestTerminal terminal;
    private static Thread command;
    private static URI link;
    private static String session;

    private record Answer(int code, String head, String body) {}

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        store = new TestStore(folder.resolve("store"), "--bcrypt-cost=4");
        for (String key :
                "a/1 a/2/x a/2/y b/one b/only b/other c/written z/\\x41 z/é".split(" ", -1)) {
            store.client().kv().put(utf8(key), utf8("v"));
        }
        store.client().kv().put(ByteSequence.copyOf((byte) 0xff, (byte) 0), utf8("v"));
        addUsers(store.client().auth());
        terminal = new TestTerminal(folder).with("ETCDCTL_ENDPOINTS", store.endpoint());
        var printed = new PipedInputStream();
        var out = new PipedOutputStream(printed);
        command = Thread.ofPlatform().start(() -> terminal.run("console --user ann:secret", out));
        link = URI.create(new BufferedReader(new InputStreamReader(printed, UTF_8)).readLine());
        assertThat(send("GET /store/keys", linkToken()).code())
                .as("a link is no session")
                .isEqualTo(401);
        session =
                new ObjectMapper()
                        .readTree(send("POST /console/sessions", linkToken()).body())
                        .path("token")
                        .asText();
    }

    private static void addUsers(Auth auth) {
        for (String name : List.of("root", "ann")) {
            auth.addUser(name, "secret");
            auth.addRole(name);
            auth.grantRole(name, name);
        }
        for (KeyRange keys :
                List.of(
                        KeyRange.prefix(utf8("a/")),
                        KeyRange.prefix(utf8("a/2/")),
                        KeyRange.single(utf8("b/only")),
                        KeyRange.from(utf8("y")),
                        KeyRange.prefix(utf8("z/")))) {
            auth.grantPermission("ann", new Permission(Permission.Access.READ, keys));
        }
        auth.grantPermission(
                "ann", new Permission(Permission.Access.WRITE, KeyRange.prefix(utf8("c/"))));
        auth.enable();
    }

    @AfterAll
    static void stop() throws InterruptedException {
        command.interrupt();
        command.join();
        store.close();
    }

    @Test
    void listsAndCountsHaveOnlyWhatTheUserMayRead() throws IOException {
        JsonNode all = get("keys");

        assertThat(all.findValuesAsText("key")).containsExactly("a/", "b/", "z/", "\\xff\\x00");
        assertThat(all.findValuesAsText("count")).containsExactly("7", "3", "1", "2");
        assertThat(get("keys?prefix=a/").findValuesAsText("key")).containsExactly("a/1", "a/2/");
        assertThat(get("keys?prefix=b/").findValuesAsText("key")).containsExactly("b/only");
        assertThat(get("changes?prefix=b").findValuesAsText("key")).containsExactly("b/only");
    }

    @Test
    void everyKeyIsFoundByItsText() throws IOException {
        List<String> keys = get("changes").findValuesAsText("key");

        assertThat(keys).contains("z/\\x5cx41", "z/é", "\\xff\\x00");
        for (String key : keys) {
            assertThat(get("value?key=" + URLEncoder.encode(key, UTF_8)).path("key").asText())
                    .isEqualTo(key);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "GET /store/keys?prefix=c/, 403",
        "GET /store/deletions?prefix=c/, 403",
        "GET /store/value?key=b/other, 403",
        "GET /store/versions?key=c/written, 403",
        "GET /store/value, 400",
        "GET /store/changes?from=x, 400",
        "GET /store/other, 404",
        "DELETE /store/value?key=a/1, 405",
        "POST /console/links, 405"
    })
    void aSessionIsRefused(String request, int code) throws IOException {
        assertThat(send(request, session).code()).isEqualTo(code);
    }

    @Test
    void othersGetOnlyTheFiles() throws IOException {
        assertThat(send("GET /console/", "").head())
                .contains("content-security-policy: default-src 'none'");
        assertThat(send("GET /store/keys", "").code()).isEqualTo(401);
        assertThat(send("GET /apis/history.leme.io/v1alpha1/stores", "guess").code())
                .isEqualTo(401);
        assertThat(send("POST /console/sessions", linkToken()).code()).isEqualTo(401);
    }

    @Test
    void theHostMustBeLoopback() throws IOException {
        assertThat(send("GET /store/keys", session, "localhost:8080").code()).isEqualTo(200);
        assertThat(send("GET /store/keys", session, "localhost.example").code()).isEqualTo(403);
        assertThat(send("GET /console/", "", "site.example").code()).isEqualTo(403);
    }

    @Test
    void aWrongCommandLineEndsTheCommand() {
        assertThat(terminal.failure("console --user ann:wrong")).contains("authentication failed");
        assertThat(terminal.failure("console --console-port 0")).contains("user name is empty");
        assertThat(terminal.failure("console --console-port 65536")).contains("from 0 to 65535");
        assertThat(terminal.failure("console --console-port 0 --context a"))
                .contains("exclude each other");
        assertThat(terminal.failure("console --user ann:secret --console-port " + link.getPort()))
                .contains("can't listen on " + link.getAuthority());
    }

    private static String linkToken() {
        return link.getFragment().replace("token=", "");
    }

    private static JsonNode get(String path) throws IOException {
        Answer answer = send("GET /store/" + path, session);
        assertThat(answer.code()).as(answer.body()).isEqualTo(200);
        return new ObjectMapper().readTree(answer.body());
    }

    private static Answer send(String request, String token) throws IOException {
        return send(request, token, link.getAuthority());
    }

    /// The JDK's client does not let its caller choose the field `Host`.
    private static Answer send(String request, String token, String host) throws IOException {
        try (var socket = new Socket(InetAddress.ofLiteral(link.getHost()), link.getPort())) {
            socket.getOutputStream()
                    .write(
                            "%s HTTP/1.1\r\nHost: %s\r\nAuthorization: Bearer %s\r\n\r\n"
                                    .formatted(request, host, token)
                                    .getBytes(UTF_8));
            InputStream input = socket.getInputStream();
            var head = new StringBuilder();
            while (head.indexOf("\r\n\r\n") < 0) {
                head.appendCodePoint(input.read());
            }
            Matcher numbers = Pattern.compile("(?s) (\\d+) .*content-length: (\\d+)").matcher(head);
            assertThat(numbers.find()).isTrue();
            byte[] body = input.readNBytes(Integer.parseInt(numbers.group(2)));
            return new Answer(
                    Integer.parseInt(numbers.group(1)), head.toString(), new String(body, UTF_8));
        }
    }
}
