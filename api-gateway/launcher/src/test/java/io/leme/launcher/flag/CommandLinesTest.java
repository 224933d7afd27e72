package io.leme.launcher.flag;

import static io.leme.launcher.flag.ParsedFlags.gateway;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.common.cli.CommandLine;
import io.leme.common.cli.UsageException;
import io.leme.launcher.command.GatewayCommands;
import io.leme.machinery.meta.BuiltInController;
import io.leme.machinery.pki.IdentityFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The command lines of `leme gateway`, `leme up` and `leme env`.
class CommandLinesTest {
    private static final String STORE = "--store-endpoints=http://127.0.0.1:2379";

    @TempDir Path directory;

    @Test
    void aGatewayNeedsOnlyItsStore() {
        GatewaySettings settings = gateway(STORE);

        assertThat(settings.host()).isEqualTo("127.0.0.1");
        assertThat(settings.port()).isEqualTo(6443);
        assertThat(settings.store().endpoints()).containsExactly("http://127.0.0.1:2379");
        assertThat(settings.identity()).isEmpty();
        assertThat(settings.clientAuthority()).isEmpty();
        assertThat(settings.controllers()).containsExactlyInAnyOrder(BuiltInController.values());
        assertThat(settings.dataDirectory()).isAbsolute().hasFileName("leme-gateway-data");
    }

    @Test
    void allProblemsOfACommandLineAreToldAtOnce() {
        assertThatThrownBy(() ->
                        gateway(
                                "--port=70000",
                                "--store-endpoints=https://a:1,b:2,ftp://c:3,http://d",
                                "--tls-cert-file=" + directory,
                                "--controllers=*,-gc"))
                .isInstanceOfSatisfying(
                        UsageException.class,
                        wrong ->
                                assertThat(wrong.problems())
                                        .containsExactly(
                                                "--store-endpoints: b:2 is not of the form"
                                                        + " http[s]://HOST:PORT",
                                                "--store-endpoints: ftp://c:3 is not of the form"
                                                        + " http[s]://HOST:PORT",
                                                "--store-endpoints: http://d is not of the form"
                                                        + " http[s]://HOST:PORT",
                                                "--port: 70000 is not a port",
                                                "--tls-cert-file needs --tls-private-key-file with"
                                                        + " it",
                                                "--tls-cert-file: "
                                                        + directory
                                                        + " is not a file that can be read",
                                                "--controllers: there is no controller -gc"));
        assertThatThrownBy(() -> gateway()).hasMessage("--etcd-servers is needed");
        assertThatThrownBy(() -> gateway(STORE, "--prot=1", "now"))
                .hasMessageContaining("unknown flag --prot")
                .hasMessageContaining("'now' is not a valid flag");
    }

    @Test
    void aCertificateComesWithItsKey() throws IOException {
        Path certificate = Files.writeString(directory.resolve("a.crt"), "");
        Path key = Files.writeString(directory.resolve("a.key"), "");

        GatewaySettings settings =
                gateway(STORE, "--store-cert=" + certificate, "--store-key=" + key);

        assertThat(settings.store().identity()).contains(new IdentityFiles(certificate, key));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "*|NAMESPACE SERVICE_ACCOUNT ROOT_AUTHORITY QUOTAS GATHERED_ROLES"
                        + " POLICY_STATUS GARBAGE",
                "*,-namespace,-garbagecollector"
                        + "|SERVICE_ACCOUNT ROOT_AUTHORITY QUOTAS GATHERED_ROLES"
                        + " POLICY_STATUS",
                "resourcequota-controller,namespace|NAMESPACE QUOTAS",
                "*,-namespace,namespace-controller,-resourcequota"
                        + "|NAMESPACE SERVICE_ACCOUNT ROOT_AUTHORITY GATHERED_ROLES"
                        + " POLICY_STATUS GARBAGE",
                "-namespace|''"
            })
    void controllersAreChosenAsInKubeControllerManager(String words, String chosen) {
        List<String> names = new ArrayList<>();
        for (BuiltInController each :
                EnumSet.range(BuiltInController.NAMESPACE, BuiltInController.GARBAGE)) {
            if (gateway(STORE, "--controllers=" + words).controllers().contains(each)) {
                names.add(each.name());
            }
        }

        assertThat(String.join(" ", names)).isEqualTo(chosen);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "namespace|true|true",
                "''|true|true",
                "*,-scheduler|true|false",
                "-podgc|false|true",
                "kube-scheduler|false|true"
            })
    void aListWithoutTheControllersOfNodesLeavesThemOn(
            String words, boolean podGc, boolean scheduler) {
        var chosen = ParsedFlags.up("--nodes=1", "--controllers=" + words).gateway().controllers();

        assertThat(chosen.contains(BuiltInController.POD_GARBAGE)).isEqualTo(podGc);
        assertThat(chosen.contains(BuiltInController.SCHEDULER)).isEqualTo(scheduler);
    }

    @Test
    void helpIsPrintedWhateverElseIsAsked() {
        for (CommandLine line :
                List.of(
                        GatewaySettings.commandLine(List.of("--port=x", "--help")),
                        UpSettings.commandLine(List.of("-h")),
                        env("-h"))) {
            assertThat(line.help("leme").orElseThrow())
                    .startsWith("Usage: leme ")
                    .contains("--data-dir");
        }
    }

    @Test
    void everythingOfUpIsInOneDirectory() {
        var start = ParsedFlags.up("--data-dir=/a/b/../c");
        var other = ParsedFlags.up();

        assertThat(start.data().store()).isEqualTo(Path.of("/a/c/store"));
        assertThat(start.dataDirectoryGiven()).isTrue();
        assertThat(other.dataDirectoryGiven()).isFalse();
        assertThat(other.data()).isEqualTo(UpDataDirectory.of(env()));
        assertThatThrownBy(() -> ParsedFlags.up("--client-port=-1"))
                .hasMessage("--client-port: -1 is not a port");
        assertThatThrownBy(() -> env("x").check()).hasMessage("'x' is not a valid flag");
    }

    @Test
    void aServerForTestsHasNoDirectoryOfItsOwn() {
        var start = ParsedFlags.up("--in-memory", "--exit-on-stdin-close=false");

        assertThat(start.inMemory()).isTrue();
        assertThat(start.exitsWithInput()).isFalse();
        assertThatThrownBy(() -> ParsedFlags.up("--in-memory", "--data-dir=a"))
                .hasMessage("--in-memory and --data-dir exclude each other");
        assertThatThrownBy(() -> ParsedFlags.up("--in-memory=yes"))
                .hasMessage("--in-memory: yes is neither true nor false");
    }

    private static CommandLine env(String... arguments) {
        return CommandLine.parse(GatewayCommands.ENV, List.of(arguments));
    }
}
