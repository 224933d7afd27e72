package io.leme.simulation.node.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SimulatedContainersTest extends ContainerFixture {
    private static final String POD =
            """
            metadata: {name: web, namespace: default, uid: u, labels: {app: shop}}
            spec:
              containers:
              - name: main
                image: nginx
                ports: [{name: http, containerPort: 8080}]
                env:
                - {name: APP, valueFrom: {fieldRef: {fieldPath: "metadata.labels['app']"}}}
                - {name: URL, value: "http://$(APP)/$(OTHER)"}
            status:
              containerStatuses:
              - {name: main, state: {running: {startedAt: "2026-01-01T00:00:00Z"}}}
            """;

    @BeforeEach
    void createPod() {
        pod = yaml(POD);
    }

    private void setStatus(String fields) {
        pod = pod.deepCopy();
        pod.withArray("/status/containerStatuses").set(0, yaml("{name: main, " + fields + "}"));
    }

    private static String text(InputStream in) throws IOException {
        return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }

    /// Both outputs, with a slash for each line's end, and then the exit code.
    private String sh(String script) throws IOException, InterruptedException {
        var out = new ByteArrayOutputStream();
        int code =
                containers.exec(
                        pod, "main", List.of("/bin/sh", "-c", script), stdio("", out, false));
        return out.toString(StandardCharsets.UTF_8).replace('\n', '/') + code;
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    pretty=1                       | a/b/c/
                    tailLines=1                    | c/
                    tailLines=0                    | ''
                    limitBytes=3                   | a/b
                    sinceSeconds=15                | b/c/
                    sinceTime=2026-01-01T00:00:11Z | ''
                    timestamps=true&tailLines=1    | 2026-01-01T00:00:10.000000000Z c/
                    """)
    void aLogHasTheLinesThatAreDueAndAskedFor(String query, String lines) throws IOException {
        annotate("logs", "not for this container");
        annotate("logs.main", "a\n+10s b\nc\n+1m d\n");
        now = START.plusSeconds(20);

        assertThat(text(openLog(query)).replace('\n', '/')).isEqualTo(lines);
    }

    @Test
    void aFollowedLogGetsLaterLinesAndEndsWithTheContainer() throws IOException {
        annotate("logs", "a\n+5s b\n");
        InputStream log = openLog("follow=true");

        annotate("logs", "a\n+5s b\nadded\n+9s too late\n");
        now = START.plusSeconds(30);
        setStatus(
                """
                restartCount: 1, state: {running: {}}, lastState: {terminated:
                  {startedAt: "2026-01-01T00:00:00Z", finishedAt: "2026-01-01T00:00:08Z"}}\
                """);

        assertThat(text(log)).isEqualTo("a\nb\nadded\n");
        assertThat(text(openLog("previous=true"))).isEqualTo("a\nb\nadded\n");
    }

    @Test
    void aFollowedLogEndsWithItsPod() throws IOException {
        InputStream log = openLog("follow=true");

        deleted = true;

        assertThat(text(log)).isEqualTo("Started simulated container main with image nginx\n");
    }

    @Test
    void withoutAnAnnotationTheLogIsWhatTheCommandPrints() throws IOException {
        pod.withObject("/spec/containers/0")
                .setAll(yaml("{command: [sh, -c, 'x; echo $APP; sleep 60; echo done']}"));

        assertThat(text(openLog(""))).isEqualTo("shop\n");
        now = START.plusSeconds(60);
        assertThat(text(openLog(""))).isEqualTo("shop\ndone\n");
    }

    @Test
    void aWaitingContainerHasNoLog() {
        setStatus("state: {waiting: {reason: ImagePullBackOff}}");

        assertThatThrownBy(() -> openLog(""))
                .hasMessage(
                        "container \"main\" in pod \"web\" is waiting to start: trying and failing"
                                + " to pull image");
        assertThat(containers.isRunning(pod, "main")).isFalse();
        assertThat(containers.connect(pod, 80)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = "=>",
            quoteCharacter = '~',
            textBlock =
                    """
                    echo 'a  $b' "$URL" \\$                   => a  $b http://shop/$(OTHER) $/0
                    false || echo $? && exit 4; echo no      => 1/4
                    false && echo a | cat; A=1; printenv A   => 1/0
                    set -e; false; echo no                   => 1
                    cd /etc/app; ls; cat ../hostname a       => a/web/alpha0
                    echo 1 >f; echo 2 >>f; wc -l <f; tail -1 f => 2/2/0
                    rm -r /etc/app; [ ! -e /etc/app/a ]      => 0
                    cat /bin/sh 2>&1 >/dev/null => cat: /bin/sh: No such file or directory/1
                    tar czf - -C /etc app | tar xzf - -C /x; cat /x/app/a => alpha0
                    echo junk | tar xf -                     => tar: the archive is not valid/1
                    (cd /tmp; A=1; exit 3) || echo $? $A; pwd => 3 ///0
                    (echo a; (echo ')')) | wc -l; (true      => 2/sh: syntax error: missing )/2
                    env A=1 printenv A; exec echo "$A"; pwd  => 1//0
                    which zsh || command -v sh               => /bin/sh/0
                    hostname; db ping; db query 1            => told/pong9
                    echo sh f >f; sh f                       => sh: shells are nested too deeply/1
                    """)
    void theShellRunsCommonCommands(String script, String outcome) throws Exception {
        annotate("files", "/etc/app/a: alpha");
        annotate("exec", "{hostname: \"told\\n\", db ping: pong, 'db *': {exitCode: 9}}");

        assertThat(sh(script)).isEqualTo(outcome);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "echo $(id)",
                "for a in b; do true; done",
                "sleep 1 &",
                "f() { true; }",
                "exec >log",
                "true >&3",
                "true &>a",
                "echo `id`"
            })
    void whatTheShellLacksIsRefused(String script) throws Exception {
        assertThat(sh(script)).endsWith(" is not supported in a simulated container/2");
    }

    /// The lines of k9s, Lens for pods and for nodes, Rancher and the OpenShift console. Headlamp,
    /// Argo CD and the Kubernetes dashboard run `bash` or `sh`.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "command -v bash >/dev/null && exec bash || exec sh",
                "clear; (bash || ash || sh)",
                "((clear && bash) || (clear && ash) || (clear && sh))",
                "TERM=xterm-256color; export TERM; [ -x /bin/bash ] && ([ -x /usr/bin/script ] &&"
                        + " /usr/bin/script -q -c /bin/bash /dev/null || exec /bin/bash)"
                        + " || exec /bin/sh",
                "TERM=xterm sh"
            })
    void theLineOfADashboardOpensAShellThatEndsWithItsInput(String line) throws Exception {
        var screen = new ByteArrayOutputStream();

        int code =
                containers.exec(
                        pod,
                        "main",
                        List.of("sh", "-i", "-c", line),
                        stdio("sh -c pwd\r", screen, true));

        assertThat(screen.toString(StandardCharsets.UTF_8) + code)
                .isEqualTo("/ # sh -c pwd\r\n/\r\n/ # 0");
    }

    @Test
    void commandsThatRunCommandsAreNestedOnlySoDeep() throws Exception {
        assertThat(sh("exec env ".repeat(1000) + "true")).contains("nested too deeply");
        assertThat(sh("(".repeat(1000) + ")".repeat(1000))).contains("nested too deeply");
    }

    @Test
    void onlyThePresentRunOfAContainerEndsWithItsInput() throws Exception {
        pod.withObject("/spec/containers/0")
                .put("stdin", true)
                .put("stdinOnce", true)
                .putArray("args")
                .add("cat");
        var out = new ByteArrayOutputStream();

        containers.attach(pod, "main", stdio("text", out, false));

        assertThat(out.toString(StandardCharsets.UTF_8)).isEqualTo("text");
        assertThat(pod.at("/metadata/annotations")).hasSize(3);
        assertThat(pod.at("/metadata/annotations/simulation.leme.io~1first-runs.main").asText())
                .isEqualTo("1");
    }

    @Test
    void anUnknownCommandNamesTheAnnotation() throws Exception {
        assertThat(sh("uname")).contains("simulation.leme.io/exec").endsWith("127");
    }

    @Test
    void anAnnotationThatIsNotValidIsNamed() {
        annotate("exec", "{sh*: {code: 1}}");

        assertThatThrownBy(() ->
                        containers.exec(
                                pod,
                                "main",
                                List.of("sh"),
                                stdio("", OutputStream.nullOutputStream(), false)))
                .hasMessageStartingWith("the annotation simulation.leme.io/exec is not valid");
    }

    @Test
    void filesLastUntilTheContainerRestarts() throws Exception {
        assertThat(sh("echo kept > /tmp/f")).isEqualTo("0");
        assertThat(sh("cat /tmp/f")).isEqualTo("kept/0");

        setStatus("restartCount: 1, state: {running: {}}");

        assertThat(sh("test -f /tmp/f")).isEqualTo("1");
    }

    @Test
    void filesAndVariablesAreBounded() throws Exception {
        assertThat(sh("echo x > f;" + "cat f f > f;".repeat(22))).contains("No space left");
        assertThat(sh("cat f f f f f f f | true")).contains("No space left");
        assertThat(sh("cat f f f | true; cat f f f f | true")).isEqualTo("0");
        assertThat(sh("A=x;" + "A=$A$A;".repeat(30))).contains("Argument list too long");
    }

    @Test
    void theFilesOfTheContainerThatWasUsedLongestAgoMakeRoom() throws Exception {
        for (int run = 0; run < 9; run++) {
            setStatus("restartCount: " + run + ", state: {running: {}}");
            assertThat(sh("echo x > f;" + "cat f f > f;".repeat(21))).isEqualTo("0");
        }

        assertThat(sh("test -f f")).isEqualTo("0");
        setStatus("restartCount: 0, state: {running: {}}");
        assertThat(sh("test -f f")).isEqualTo("1");
    }

    @Test
    void aCommandIsKilledWithItsContainer() throws Exception {
        deleted = true;

        assertThat(sh("sleep infinity")).isEqualTo("137");
    }

    @Test
    void aTerminalEchoesAndEditsAndItsShellEndsAContainerThatRunsOnce() throws Exception {
        pod.withObject("/spec").put("restartPolicy", "Never");
        pod.withObject("/spec/containers/0").put("stdin", true).put("stdinOnce", true);
        var screen = new ByteArrayOutputStream();

        containers.attach(pod, "main", stdio("pwx\177d\rexit 5\r", screen, true));

        assertThat(screen.toString(StandardCharsets.UTF_8))
                .isEqualTo("/ # pwx\b \bd\r\n/\r\n/ # exit 5\r\n");
        assertThat(pod.at("/metadata/annotations"))
                .isEqualTo(
                        yaml(
                                """
                                simulation.leme.io/run-for.main: 0s
                                simulation.leme.io/exit-code.main: "5"
                                """));
    }

    @Test
    void aPortAnswersByMethodAndPath() {
        annotate("http", "http: {/a: plain, POST /a: {status: 201, body: {id: 1}}, /files/*: any}");
        SimulatedPort port = containers.connect(pod, 8080).orElseThrow();

        assertThat(port.answer("GET", "/a").body()).isEqualTo("plain");
        assertThat(port.answer("POST", "/a"))
                .isEqualTo(
                        new SimulatedPort.Answer(
                                201, Map.of("content-type", "application/json"), "{\"id\":1}"));
        assertThat(port.answer("GET", "/files/x").body()).isEqualTo("any");
        assertThat(port.answer("GET", "/b").status()).isEqualTo(404);
        assertThat(containers.connect(pod, 80)).isEmpty();
    }
}
