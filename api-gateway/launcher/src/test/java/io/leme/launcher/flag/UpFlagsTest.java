package io.leme.launcher.flag;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.common.cli.CommandLine;
import io.leme.common.cli.FlagSpec;
import io.leme.common.cli.StoreCommands;
import io.leme.common.cli.UsageException;
import io.leme.fixtures.SourceTree;
import io.leme.gateway.config.AnonymousAccess;
import io.leme.gateway.config.BrowserSettings;
import io.leme.gateway.config.ServingSettings;
import io.leme.launcher.command.GatewayCommands;
import io.leme.launcher.command.UpFlags;
import io.leme.launcher.process.DefaultSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class UpFlagsTest {
    @TempDir Path folder;

    static Stream<FlagSpec> flagsOfBothServers() {
        return Stream.concat(
                GatewayCommands.GATEWAY.flags().stream(), StoreCommands.STORE.flags().stream());
    }

    /// A flag that is read changes the settings, or has its value or its use refused.
    @ParameterizedTest
    @MethodSource("flagsOfBothServers")
    void everyFlagOfTheGatewayAndTheStoreIsTakenOrExplained(FlagSpec flag) {
        String word = flag.name() + (flag.isSwitch() ? "=true" : "=7x");
        String other = flag.isSwitch() ? flag.name() + "=false" : "--v=0";
        assertThat(UpSettings.commandLine(List.of(word)).problems()).isEmpty();

        UpFlags.whyOwned(flag.name())
                .ifPresentOrElse(
                        why -> assertThat(outcome(word)).contains(flag.name(), why),
                        () -> assertThat(outcome(word)).isNotEqualTo(outcome(other)));
    }

    /// With the flags without which others are not read.
    private String outcome(String word) {
        String file = SourceTree.path("pom.xml").toString();
        try {
            UpSettings settings =
                    ParsedFlags.up(
                            "--audit-policy-file=" + file,
                            "--audit-log-path=-",
                            "--audit-log-mode=batch",
                            "--audit-log-batch-throttle-enable",
                            "--audit-log-batch-throttle-qps=1",
                            "--audit-log-batch-throttle-burst=1",
                            "--audit-log-batch-max-wait=1s",
                            "--follow=http://source",
                            "--audit-webhook-config-file=" + file,
                            "--authorization-mode=Webhook",
                            "--authorization-webhook-config-file=" + file,
                            "--authentication-token-webhook-config-file=" + file,
                            "--requestheader-client-ca-file=" + file,
                            word);
            // The remembered flags would show even one that nothing reads.
            return settings.toString().replace(settings.machine().flags().toString(), "");
        } catch (UsageException refused) {
            return refused.getMessage();
        }
    }

    @Test
    void theDefaultsAreThoseOfACluster() {
        GatewaySettings gateway = ParsedFlags.up().gateway();

        assertThat(gateway.serving())
                .isEqualTo(
                        ServingSettings.standardWith(
                                new BrowserSettings(List.of(), List.of(), true)));
        assertThat(gateway.storage().indexFolder())
                .hasValue(gateway.dataDirectory().resolve("index"));
        assertThat(gateway.storage())
                .usingRecursiveComparison()
                .ignoringFields("indexFolder")
                .isEqualTo(DefaultSettings.storage(gateway.storage().history()));
        assertThat(gateway.api()).isEqualTo(DefaultSettings.API_OF_UP);
    }

    @Test
    void flagsReachTheGatewayAndTheStore() {
        UpSettings settings =
                ParsedFlags.up(
                        "--event-ttl=5m",
                        "--quota-backend-bytes=9",
                        "--tls-min-version=VersionTLS13",
                        "--anonymous-auth=false");

        assertThat(settings.gateway().storage().eventTtl()).isEqualTo(Duration.ofMinutes(5));
        assertThat(settings.api().anonymous()).isEqualTo(AnonymousAccess.NONE);
        assertThat(settings.storeFlags())
                .containsExactly("--quota-backend-bytes=9", "--tls-min-version=TLS1.3");
    }

    @Test
    void alwaysAllowLetsNoAnonymousCallerIn() {
        assertThat(ParsedFlags.up("--authorization-mode=AlwaysAllow").api().anonymous())
                .isEqualTo(AnonymousAccess.HEALTH_AND_VERSION);
    }

    @Test
    void theAddressOfDnsFollowsTheNetworkOfServices() {
        UpSettings settings =
                ParsedFlags.up(
                        "--workers",
                        "--advertise-address=10.0.0.1",
                        "--service-cluster-ip-range=10.43.0.0/16");

        assertThat(settings.workers().orElseThrow().dnsAddress()).isEqualTo("10.43.0.10");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\uFEFF# A comment\r\n"})
    void aFileHasListsMappingsAndPathsFromItsFolder(String head) throws IOException {
        String text =
                """
                event-ttl: 2h # as in production
                tls-san: [a.example, b.example]
                feature-gates: {A: true, B: false}
                console: false
                token-auth-file: tokens.csv
                """;

        CommandLine line = config(head + (head.isEmpty() ? text : text.replace("\n", "\r\n")));

        assertThat(line.given().stream().map(flag -> flag + "=" + line.text(flag)))
                .containsExactly(
                        "--event-ttl=2h",
                        "--tls-san=a.example,b.example",
                        "--feature-gates=A=true,B=false",
                        "--console=false",
                        "--token-auth-file=" + folder.resolve("tokens.csv"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "event-tll: 2h",
                "event-ttl:",
                "- event-ttl",
                "config: other.yaml",
                "name: a\nname: b",
                "name: a\n---\nevent-ttl: 2h",
                "tls-san: [[a]]"
            })
    void aMistakeNamesTheFile(String text) {
        assertThatThrownBy(() -> config(text))
                .isInstanceOf(UsageException.class)
                .hasMessageContaining("leme.yaml");
    }

    @Test
    void aFractionIsReadAsItIsWritten() throws IOException {
        CommandLine line = config("emulated-version: 1.30\nquota-backend-bytes: 8e9");

        assertThat(line.text("--emulated-version")).isEqualTo("1.30");
        assertThat(line.text("--quota-backend-bytes")).isEqualTo("8000000000");
    }

    @Test
    void aTextStaysAsItIsTypedAndASwitchTakesYamlsWords() throws IOException {
        CommandLine line =
                config(
                        """
                        ---
                        name: y
                        oidc-client-id: 0012345670
                        oidc-required-claim: {country: NO, on: 1e3}
                        tls-san: [0x10, off]
                        client-port: 02379
                        console: no
                        feature-gates: {A: yes}
                        ---
                        """);

        assertThat(line.given().stream().map(flag -> flag + "=" + line.text(flag)))
                .containsExactly(
                        "--name=y",
                        "--oidc-client-id=0012345670",
                        "--oidc-required-claim=country=NO,on=1e3",
                        "--tls-san=0x10,off",
                        "--client-port=02379",
                        "--console=false",
                        "--feature-gates=A=true");
    }

    private CommandLine config(String text) throws IOException {
        return UpConfigFile.read(Files.writeString(folder.resolve("leme.yaml"), text));
    }
}
