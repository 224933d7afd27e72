package io.leme.checkout;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.common.cli.FlagSpec;
import io.leme.fixtures.SourceTree;
import io.leme.launcher.command.GatewayCommands;
import io.leme.launcher.command.UpFlags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Flags are read by name, so the compiler finds neither a misspelt one nor one that is never read.
class FlagLiteralsTest {
    private static final Pattern LITERAL = Pattern.compile("\"(--[a-z][a-z0-9-]*)\"");

    /// Reads flags for the packages that use it.
    private static final Path SHARED =
            SourceTree.path("raft-store/common/src/main/java/io/leme/common/cli/EtcdctlFlags.java");

    @ParameterizedTest
    @CsvSource({
        "raft-store/config, store/config, store",
        "raft-store/server, store/cli/snapshot, (snapshot|import) .*|promote",
        "api-gateway/launcher, launcher/flag, up|gateway",
        "api-gateway/launcher, launcher/terminal,"
                + " log|get|diff|undo|top|console|status|put|del|watch|kubeconfig"
                + "|(member|ca|kv|settings|encryption) .*"
    })
    void aPackageReadsExactlyTheFlagsOfItsCommands(String module, String folder, String commands)
            throws IOException {
        Set<String> read = new TreeSet<>();
        try (Stream<Path> files =
                Files.walk(SourceTree.path(module, "src/main/java/io/leme", folder))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String text = Files.readString(file);
                LITERAL.matcher(
                                text.contains("EtcdctlFlags")
                                        ? text + Files.readString(SHARED)
                                        : text)
                        .results()
                        .forEach(match -> read.add(match.group(1)));
            }
        }
        List<String> declared =
                CheckoutCommands.ROOT.subcommands().stream()
                        .flatMap(
                                each -> Stream.concat(Stream.of(each), each.subcommands().stream()))
                        .filter(each -> each.name().matches(commands))
                        .flatMap(each -> each.flags().stream())
                        .map(FlagSpec::name)
                        .toList();
        // Some flags are read as a family, by a prefix that ends with a dash.
        List<String> prefixes = read.stream().filter(name -> name.endsWith("-")).toList();
        assertThat(read)
                .allMatch(name ->
                        declared.contains(name)
                                || prefixes.contains(name)
                                || name.startsWith("--help"));
        // `leme up` refuses some flags, and passes others on to the store.
        List<String> unread =
                GatewayCommands.UP.flags().stream()
                        .filter(flag ->
                                UpFlags.isOfStore(flag)
                                        || UpFlags.whyOwned(flag.name()).isPresent())
                        .map(FlagSpec::name)
                        .filter(_ -> "up".matches(commands))
                        .toList();
        assertThat(declared)
                .filteredOn(name -> !unread.contains(name))
                .allMatch(name ->
                        read.contains(name) || prefixes.stream().anyMatch(name::startsWith));
    }
}
