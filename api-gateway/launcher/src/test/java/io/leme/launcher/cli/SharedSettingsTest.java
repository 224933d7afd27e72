package io.leme.launcher.cli;

import static io.leme.fixtures.Eventually.assertEventually;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.common.lifecycle.Closer;
import io.leme.launcher.process.RawClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
class SharedSettingsTest {
    @AutoClose private final Closer closer = new Closer();

    @TempDir Path folder;

    private TestMachine machine(String name) {
        return closer.add(new TestMachine(folder.resolve(name)));
    }

    private Path tokens(String token) throws Exception {
        return Files.writeString(folder.resolve(token + ".csv"), token + ",bob,1,system:masters\n");
    }

    private static int statusFor(String token, TestMachine machine) throws Exception {
        try (var client = RawClient.withoutCertificate(machine.kubeconfig())) {
            return client.get("/api/v1/secrets", "Authorization", "Bearer " + token).statusCode();
        }
    }

    private static String problems(TestMachine machine) throws Exception {
        return machine.send("GET", "/leme/cluster/status", "");
    }

    @Test
    void aMachineThatStopsAsSoonAsItHasJoinedHoldsUpNoChange() throws Exception {
        TestMachine a = machine("a").found("--name=a");
        machine("b").join(a.invite(), "--name=b").close();

        assertThat(a.leme().output("settings set --event-ttl 2h")).contains("b does not answer");
    }

    @Test
    void aChangeIsCheckedAndReachesAMachineThatWasOffBeforeItServes() throws Exception {
        TestMachine a = machine("a").found("--name=a", "--token-auth-file=" + tokens("old"));
        TestMachine b = machine("b").join(a.invite(), "--name=b");
        assertEventually(() ->
                assertThat(a.leme().failure("settings set --event-ttl soon"))
                        .contains("is not a duration"));
        assertThat(a.leme().failure("settings set --name c")).contains("of one machine");
        assertThat(a.leme().failure("settings set --etcd-prefix /other"))
                .contains("hide all objects");
        assertThat(a.leme().failure("settings set --service-cluster-ip-range 10.44.0.0/16"))
                .contains("pods reach the API at 10.96.0.1");
        String wider = "--service-cluster-ip-range 10.96.0.0/12";
        assertThat(a.leme().output("settings set --dry-run " + wider)).contains("Would change");
        assertThat(a.leme().failure("settings set --authorization-mode AlwaysDeny"))
                .contains("lock out");
        assertThat(a.leme().failure("settings set --max-request-bytes 30000")).contains("lock out");
        assertThat(a.leme().failure("settings set --quota-backend-bytes 1"))
                .contains("at least twice");
        assertThat(a.leme().failure("settings set --quota-backend-bytes 8_000_000_000"))
                .contains("decimal digits");
        assertThat(a.leme().failure("settings set --as alice --event-ttl 2h"))
                .contains("cannot post path");
        assertThat(a.data.resolve("cluster/settings.json")).doesNotExist();
        b.close();

        assertThat(
                        a.leme()
                                .output(
                                        "settings set --logging-format json --token-auth-file "
                                                + tokens("new")))
                .contains("a needs a restart for --logging-format.", "b does not answer");

        assertThat(problems(a)).contains("a has not loaded the current --logging-format");
        assertEventually(() -> assertThat(statusFor("old", a)).isEqualTo(401));
        assertThat(statusFor("new", a)).isEqualTo(200);
        b.start("");
        assertThat(statusFor("old", b)).isEqualTo(401);
        assertThat(statusFor("new", b)).isEqualTo(200);
        assertEventually(() ->
                assertThat(problems(a)).contains("b has not loaded the current --logging-format."));
        b.close();
        b.start("");
        a.close();
        a.start("--token-auth-file=" + tokens("old"));
        assertThat(statusFor("old", a)).isEqualTo(401);
        assertEventually(() ->
                assertThat(problems(a))
                        .contains("override what a was given")
                        .doesNotContain("not loaded", "differ in"));
    }

    @Test
    void theAuthenticationConfigurationMayLimitAnonymousCallers() throws Exception {
        String text =
                """
                apiVersion: apiserver.config.k8s.io/v1
                kind: AuthenticationConfiguration
                anonymous: {enabled: true, conditions: [{path: /livez}]}
                """;
        Path file = Files.writeString(folder.resolve("authentication.yaml"), text);
        TestMachine a = machine("a").found("--authentication-config=" + file);

        try (var anonymous = RawClient.withoutCertificate(a.kubeconfig())) {
            assertThat(anonymous.get("/livez").statusCode()).isEqualTo(200);
            assertThat(anonymous.get("/version").statusCode()).isEqualTo(401);
        }

        Files.writeString(file, text + "jwt: []\n");
        assertThat(problems(a)).doesNotContain("not loaded");
        Files.writeString(file, text.replace("/livez", "/readyz"));
        assertThat(problems(a)).contains("has not loaded the current --authentication-config");
    }

    @Test
    void aTokenEndsWhenItLeavesItsFileOrTheSettings() throws Exception {
        Path file = Files.writeString(tokens("kept"), "gone,eve,2,system:masters\n", APPEND);
        TestMachine a = machine("a").found("--token-auth-file=" + file);
        assertThat(statusFor("gone", a)).isEqualTo(200);

        Files.writeString(tokens("kept"), "broken\n", APPEND);
        assertEventually(() -> assertThat(statusFor("gone", a)).isEqualTo(401));
        assertThat(problems(a)).contains("has not loaded the current --token-auth-file");
        var _ = tokens("kept");
        assertThat(problems(a)).doesNotContain("not loaded");
        assertEventually(() -> assertThat(statusFor("kept", a)).isEqualTo(200));

        assertThat(a.leme().output("settings unset token-auth-file")).contains("up to date");
        assertEventually(() -> assertThat(statusFor("kept", a)).isEqualTo(401));
    }

    @Test
    void aRemovedFlagIsReportedAndOneThatIsRemovedFromTheFileEnds() throws Exception {
        TestMachine a = machine("a").found("--name=a", "--token-auth-file=" + tokens("old"));
        TestMachine b = machine("b").join(a.invite(), "--name=b");
        assertEventually(() -> assertThat(a.data.resolve("cluster/machine.json")).exists());
        assertThat(problems(a)).doesNotContain("remembers");
        a.close();
        a.start("");
        assertEventually(() ->
                assertThat(problems(a))
                        .contains("a has --token-auth-file only because it remembers"));

        Path config = Files.writeString(folder.resolve("leme.yaml"), "token-auth-file: old.csv\n");
        b.close();
        b.start("--config=" + config);
        assertEventually(() ->
                assertThat(b.data.resolve("cluster/machine.json"))
                        .content()
                        .doesNotContain("token-auth"));
        Files.writeString(config, "{}");
        for (TestMachine each : List.of(a, b)) {
            each.close();
            assertThat(statusFor("old", each.start("--config=" + config))).isEqualTo(401);
        }
    }
}
