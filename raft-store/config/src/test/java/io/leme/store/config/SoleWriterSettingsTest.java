package io.leme.store.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.SourceTree;
import io.leme.testbed.cluster.TestCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SoleWriterSettingsTest {
    private static final Pattern SETTING =
            Pattern.compile("(?:--|ETCD_)([\\w-]+)(?:[= ]|: )([^\\s-]\\S*)");

    @TempDir Path directory;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    --name=default                                | certificates of clients
                    --peer-trusted-ca-file=DIR/both.pem           | certificates of clients
                    --peer-cert-allowed-cn=peer,operator          | certificates of clients
                    --peer-trusted-ca-file=                       | anyone
                    --listen-peer-urls=http://127.0.0.1:1         | anyone
                    --listen-peer-urls=https://a:1,http://a:2     | anyone
                    --peer-cert-allowed-cn=peer                   |
                    --peer-cert-allowed-hostname=a                |
                    --peer-trusted-ca-file=DIR/peer/authority.pem |
                    --writer-identity=                            |
                    """)
    void aPeerPortThatAcceptsClientsCausesAWarning(String flag, String accepted)
            throws IOException {
        Path clients = new TestCertificates(directory).authority();
        Path peers =
                new TestCertificates(Files.createDirectory(directory.resolve("peer"))).authority();
        Files.writeString(
                directory.resolve("both.pem"), Files.readString(peers) + Files.readString(clients));

        StoreSettings settings =
                parse(
                        clients,
                        List.of(
                                "--writer-identity=gateway",
                                "--operator-identity=operator",
                                flag.replace("DIR", directory.toString())));

        assertThat(settings.warnings())
                .filteredOn(warning -> warning.contains("bypassed"))
                .hasSize(accepted == null ? 0 : 1)
                .allMatch(warning -> warning.contains("which accepts " + accepted));
    }

    @Test
    void everyShippedMemberHasASoleWriterAnOperatorAndAPeerIdentity() throws IOException {
        Path authority = new TestCertificates(directory).authority();
        List<Path> members = new ArrayList<>();
        for (Path file : shippedFiles()) {
            List<String> flags = flagsIn(file);
            if (flags.stream().noneMatch(flag -> flag.startsWith("--listen-peer-urls="))) {
                continue;
            }
            members.add(file.getFileName());
            StoreSettings settings =
                    parse(
                            authority,
                            flags.stream()
                                    .filter(flag ->
                                            flag.matches("--(\\w+-identity|peer-cert-allowed).*"))
                                    .toList());

            assertThat(flags)
                    .as("%s", file)
                    .anyMatch(flag -> flag.startsWith("--peer-trusted-ca-file="));
            assertThat(settings.member().security().operatorIdentity()).as("%s", file).isPresent();
            assertThat(settings.warnings())
                    .as("%s", file)
                    .noneMatch(each -> each.contains("bypassed"));
        }
        assertThat(members)
                .map(Path::toString)
                .contains("store.env", "store.yaml", "leme-store.yaml", "cluster.md");
    }

    private static List<Path> shippedFiles() throws IOException {
        try (Stream<Path> share = Files.walk(SourceTree.path("config/release/share"));
                Stream<Path> docs = Files.walk(SourceTree.path("docs"))) {
            return Stream.concat(
                            share.filter(Files::isRegularFile),
                            docs.filter(file -> file.toString().endsWith(".md")))
                    .toList();
        }
    }

    /// Variables become flags. Comments and code spans in prose don't count.
    private static List<String> flagsIn(Path file) throws IOException {
        return SETTING.matcher(Files.readString(file).replaceAll("[#`].*", ""))
                .results()
                .map(found ->
                        "--%s=%s"
                                .formatted(
                                        found.group(1).toLowerCase(Locale.ROOT).replace('_', '-'),
                                        found.group(2)))
                .toList();
    }

    /// With TLS and one authority on both ports.
    private static StoreSettings parse(Path authority, List<String> more) {
        List<String> flags = new ArrayList<>();
        flags.add("--listen-client-urls=https://127.0.0.1:2379");
        flags.add("--advertise-client-urls=https://127.0.0.1:2379");
        flags.add("--listen-peer-urls=https://127.0.0.1:2380");
        for (String name : List.of("cert-file=", "key-file=", "trusted-ca-file=")) {
            flags.addAll(List.of("--" + name + authority, "--peer-" + name + authority));
        }
        flags.addAll(more);
        return SettingsFixture.parse(flags.toArray(String[]::new));
    }
}
