package io.leme.gateway.configfile;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.common.file.ReloadedFile;
import io.leme.machinery.pki.PemFiles;
import io.leme.machinery.pki.PkiDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReloadedFileTest {
    @TempDir private Path folder;

    @Test
    void aChangeDuringAReloadDoesNotOutliveItsRevert() {
        Path file = write("first");
        var loaded =
                ReloadedFile.of(
                        previous -> {
                            previous.filter("first"::equals).ifPresent(_ -> write("third"));
                            return ConfigSource.read(file);
                        },
                        file);
        write("second");
        assertThat(loaded.latest()).isEqualTo("third");

        write("second");

        assertThat(loaded.latest()).isEqualTo("second");
    }

    @Test
    void aBundleThatIsCutOffDropsNoAuthority() {
        List<String> texts =
                Stream.of("old", "new")
                        .map(name ->
                                PkiDirectory.open(
                                        folder.resolve(name),
                                        Clock.systemUTC(),
                                        new SecureRandom()))
                        .map(keys -> ConfigSource.read(keys.authorityCertificate()))
                        .toList();
        var loaded = PemFiles.reloadedCertificates(write(texts.getFirst()));

        write(texts.getLast() + texts.getFirst().substring(0, 99));

        assertThat(loaded.latest()).map(PemFiles::text).containsExactly(texts.getFirst());
    }

    private Path write(String text) {
        try {
            return Files.writeString(folder.resolve("config"), text);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
