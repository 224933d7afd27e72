package io.leme.testbed.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileDamageTest {
    @TempDir Path directory;

    @Test
    void aFlippedBitRemainsUntilTheFileIsRewritten() throws IOException {
        Path file = Files.writeString(directory.resolve("vote"), "term=4;");
        var damage = FileDamage.FLIPPED.applyAt(file, 5, 0);
        assertThat(file).hasContent("term=5;");

        Files.writeString(file, "term=5; and more");
        assertThat(damage.remains()).isTrue();
        Files.writeString(file, "term=4;");
        assertThat(damage.remains()).isFalse();
    }

    @Test
    void aBitPastTheEndIsNotFlipped() throws IOException {
        Path file = Files.writeString(directory.resolve("vote"), "term=");

        assertThatIOException().isThrownBy(() -> FileDamage.FLIPPED.applyAt(file, 5, 0));
        assertThat(file).hasSize(5);
    }

    @Test
    void aCutFileThatIsSetAsideIsGoneAndIsNotDamagedAgain() throws IOException {
        Path file = Files.writeString(directory.resolve("vote"), "term=4;");
        var damage = FileDamage.CUT.applyAt(file, 5, 0);
        assertThat(file).hasContent("term=");
        assertThat(damage.remains()).isTrue();

        Files.move(file, Files.createDirectory(directory.resolve("damaged")).resolve("vote"));
        assertThat(damage.remains()).isFalse();
        assertThat(FileDamage.flipAnyBitIn(directory, new SplittableRandom(1))).isEmpty();
    }
}
