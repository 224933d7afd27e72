package io.leme.launcher.flag;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.gateway.config.BuiltInController;
import io.leme.machinery.pki.IdentityFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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
                        CommandLineException.class,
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
                .hasMessageContaining("unknown option or word: --prot=1")
                .hasMessageContaining("unknown option or word: now");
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
        for (BuiltInController each : BuiltInController.values()) {
            if (gateway(STORE, "--controllers=" + words).controllers().contains(each)) {
                names.add(each.name());
            }
        }

        assertThat(String.join(" ", names)).isEqualTo(chosen);
    }

    @Test
    void helpIsPrintedWhateverElseIsAsked() {
        for (String text :
                List.of(
                        ((GatewaySettings.Request.Print)
                                        GatewaySettings.parse(List.of("--port=x", "--help")))
                                .text(),
                        ((UpSettings.Request.Print) UpSettings.parse(List.of("-h"))).text(),
                        ((EnvSettings.Request.Print) EnvSettings.parse(List.of("-h"))).text())) {
            assertThat(text).startsWith("Usage: leme ").contains("--help");
        }
    }

    @Test
    void everythingOfUpIsInOneDirectory() {
        var start = (UpSettings.Request.Start) UpSettings.parse(List.of("--data-dir=/a/b/../c"));
        var other = (UpSettings.Request.Start) UpSettings.parse(List.of());

        assertThat(start.settings().data().store()).isEqualTo(Path.of("/a/c/store"));
        assertThat(start.settings().dataDirectoryGiven()).isTrue();
        assertThat(other.settings().dataDirectoryGiven()).isFalse();
        assertThat(other.settings().data())
                .isEqualTo(
                        ((EnvSettings.Request.Start) EnvSettings.parse(List.of()))
                                .settings()
                                .data());
        assertThatThrownBy(() -> UpSettings.parse(List.of("--client-port=-1")))
                .hasMessage("--client-port: -1 is not a port");
        assertThatThrownBy(() -> EnvSettings.parse(List.of("x")))
                .hasMessage("unknown option or word: x");
    }

    @Test
    void aServerForTestsHasNoDirectoryOfItsOwn() {
        var start =
                (UpSettings.Request.Start)
                        UpSettings.parse(List.of("--in-memory", "--exit-on-stdin-close=false"));

        assertThat(start.settings().inMemory()).isTrue();
        assertThat(start.settings().exitsWithInput()).isFalse();
        assertThatThrownBy(() -> UpSettings.parse(List.of("--in-memory", "--data-dir=a")))
                .hasMessage("--in-memory and --data-dir exclude each other");
        assertThatThrownBy(() -> UpSettings.parse(List.of("--in-memory=yes")))
                .hasMessage("--in-memory: yes is neither true nor false");
    }

    private static GatewaySettings gateway(String... arguments) {
        return ((GatewaySettings.Request.Start) GatewaySettings.parse(List.of(arguments)))
                .settings();
    }
}
