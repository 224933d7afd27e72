package io.leme.gateway.configfile;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReloadedFileTest {
    @TempDir private Path folder;

    @Test
    void aChangeDuringAReloadDoesNotOutliveItsRevert() {
        Path file = write("first");
        var loaded =
                new ReloadedFile<String>(
                        previous -> {
                            previous.filter("first"::equals).ifPresent(_ -> write("third"));
                            return ReloadedFile.read(file);
                        },
                        file);
        write("second");
        assertThat(loaded.latest()).isEqualTo("third");

        write("second");

        assertThat(loaded.latest()).isEqualTo("second");
    }

    private Path write(String text) {
        try {
            return Files.writeString(folder.resolve("config"), text);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
