package io.leme.simulation.node.pod;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandOutcomeTest {
    private static String outcome(String restartPolicy, boolean stdin, String... command) {
        ObjectNode pod = ApiKind.POD.newObject("default", "pod");
        ObjectNode container =
                pod.putObject("spec")
                        .put("restartPolicy", restartPolicy)
                        .putArray("containers")
                        .addObject();
        Stream.of(command).forEach(container.put("stdin", stdin).putArray("command")::add);
        CommandOutcome outcome =
                CommandOutcome.of(
                        new ContainerSpec(
                                new KubeObject(ApiKind.POD, pod),
                                ContainerSpec.Role.MAIN,
                                container));
        return Delays.isFinite(outcome.runFor())
                ? outcome.runFor().toMillis() + "ms:" + outcome.exitCode()
                : "endless";
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = "=>",
            quoteCharacter = '~',
            textBlock =
                    """
                    sleep 30                                  => 30000ms:0  => 30000ms:0
                    sleep 0.5; /bin/sleep 2m; exit 3          => 120500ms:3 => 120500ms:3
                    date > /tmp/a 2>&1 && exec sleep infinity => endless    => endless
                    trap 'exit 0' TERM; sleep 9 & wait        => 9000ms:0   => 9000ms:0
                    tail -f /dev/null                         => endless    => endless
                    echo "a; exit 1" # ; exit 2               => 0ms:0      => endless
                    echo a; false                             => 0ms:1      => 0ms:1
                    false; sleep 1                            => 1000ms:0   => 1000ms:0
                    false && sleep 1                          => 0ms:1      => 0ms:1
                    set -eu; false; sleep 1                   => 0ms:1      => 0ms:1
                    sleep 5; server; exit 1                   => 5000ms:1   => endless
                    migrate || exit 1                         => 0ms:0      => endless
                    migrate || true; sleep 7                  => 7000ms:0   => endless
                    migrate || { echo failed; exit 1; }       => 0ms:0      => endless
                    test -f /a && exit 1                      => 0ms:0      => endless
                    cat /a | grep -q b && exit 1              => 0ms:0      => endless
                    test -f /a || test -f /b && exit 1        => 0ms:0      => endless
                    grep a /b | cut -f2 && sleep 9            => 9000ms:0   => endless
                    if test -f /a; then exit 1; fi            => 0ms:0      => endless
                    until nslookup db; do sleep 2; done       => 0ms:0      => endless
                    while true; do date; sleep 1; done        => endless    => endless
                    while true; do try && break; done         => 0ms:0      => endless
                    sleep "2"; exit '3'                       => 2000ms:3   => 2000ms:3
                    echo $(a ")"; exit 1) `b; c`; sleep 2     => 2000ms:0   => 2000ms:0
                    sleep 1 &>/dev/null; echo >&3; exit 1     => 1000ms:1   => 1000ms:1
                    a=(b c); diff <(d) e; sleep 2             => 2000ms:0   => endless
                    sleep 1; (exit 1); exit 2                 => 1000ms:0   => endless
                    f() { exit 1; }; exit 2                   => 0ms:0      => endless
                    cat <<END; exit 1                         => 0ms:0      => endless
                    while :; do echo "exit"; done             => endless    => endless
                    sleep 1; echo it's; exit 1                => 1000ms:0   => 1000ms:0
                    || exit 1                                 => 0ms:0      => endless
                    sleep $TIME                               => 0ms:0      => endless
                    """)
    void aScriptIsReadAsFarAsItIsCertain(String script, String asJob, String asService) {
        assertThat(outcome("Never", false, "/bin/sh", "-c", script)).isEqualTo(asJob);
        assertThat(outcome("Always", false, "bash", "-xc", script)).isEqualTo(asService);
    }

    @Test
    void aCommandWithoutAShellIsReadToo() {
        assertThat(outcome("Always", false, "sleep", "1h")).isEqualTo("3600000ms:0");
        assertThat(outcome("Never", false, "/bin/false")).isEqualTo("0ms:1");
        assertThat(outcome("Never", false)).isEqualTo("0ms:0");
        assertThat(outcome("Always", false)).isEqualTo("endless");
    }

    @Test
    void aLineMayBeContinued() {
        assertThat(outcome("Always", false, "sh", "-c", "date && \\\n  sleep \\\n  2\n"))
                .isEqualTo("2000ms:0");
    }

    @Test
    void onlyAShellWaitsForItsInput() {
        assertThat(outcome("Never", true, "sh")).isEqualTo("endless");
        assertThat(outcome("Never", true)).isEqualTo("endless");
        assertThat(outcome("Never", true, "nslookup", "db")).isEqualTo("0ms:0");
        assertThat(outcome("Never", true, "sh", "-c", "cat && echo x")).isEqualTo("endless");
        assertThat(outcome("Never", true, "sh", "-c", "cat /a")).isEqualTo("0ms:0");
        assertThat(outcome("Never", true, "sh", "-c", "cat >a; psql a")).isEqualTo("0ms:0");
    }

    @Test
    void aHugeScriptDoesNotOverflowTheStack() {
        String script =
                "echo \"" + "\\\"a".repeat(50_000) + "\" " + ">a".repeat(50_000) + ";exit 2";

        assertThat(outcome("Never", false, "sh", "-c", script)).isEqualTo("0ms:2");
    }
}
