package io.leme.store.archive.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.common.digest.Digests;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ArchiveKeysTest {
    private static final String OLD = "A".repeat(43) + "=";
    private static final String NEW = "B".repeat(42) + "A=";

    @TempDir private Path directory;

    @Test
    void theFirstKeyEncryptsAndAllDecrypt() throws IOException {
        ArchiveKeys rotated = keys("# newest first", NEW, "", OLD);
        byte[] before = write(keys(OLD), "piece");
        byte[] after = write(rotated, "piece");

        assertThat(new String(after, UTF_8)).doesNotContain("password");
        assertThat(read(rotated, "piece", before)).isEqualTo("password");
        assertThat(read(keys(NEW), "piece", after)).isEqualTo("password");
        assertThatThrownBy(() -> read(keys(OLD), "piece", after))
                .hasMessageStartingWith(
                        "piece cannot be read: it is encrypted with key " + rotated.keyId());
    }

    @Test
    void piecesAndReadersMustAgreeOnEncryption() throws IOException {
        ArchiveKeys keys = keys(OLD);

        assertThatThrownBy(() -> read(keys, "piece", write(PieceCipher.NONE, "piece")))
                .hasMessageEndingWith("it is not encrypted, although a key was given");
        assertThatThrownBy(() -> read(PieceCipher.NONE, "piece", write(keys, "piece")))
                .hasMessageEndingWith("it is encrypted, and no key was given");
    }

    @Test
    void aPieceCannotGetAnotherNameWithANewChecksum() throws IOException {
        ArchiveKeys keys = keys(OLD);
        byte[] piece = write(keys, "piece1");
        piece[new String(piece, UTF_8).indexOf("piece1") + 5] = '2';
        byte[] checksum = Digests.sha256().digest(Arrays.copyOf(piece, piece.length - 32));
        System.arraycopy(checksum, 0, piece, piece.length - 32, 32);

        assertThatThrownBy(() -> read(keys, "piece2", piece))
                .hasMessage("piece2 cannot be read: it was changed after it was encrypted");
    }

    @Test
    void aBadFileIsNamedButNotQuoted() {
        assertThatThrownBy(() -> keys(OLD, "hush"))
                .hasMessageContaining("keys, line 2: expected 32 bytes in Base64")
                .hasMessageNotContaining("hush");
        assertThatThrownBy(() -> keys("# none")).hasMessageEndingWith("keys has no key");
        assertThatThrownBy(() -> ArchiveKeys.read(directory))
                .hasMessageEndingWith("is not a file that can be read");
    }

    private ArchiveKeys keys(String... lines) throws IOException {
        return ArchiveKeys.read(Files.write(directory.resolve("keys"), List.of(lines)));
    }

    private static byte[] write(PieceCipher cipher, String name) throws IOException {
        var bytes = new ByteArrayOutputStream();
        new PieceCodec(cipher)
                .write(
                        name,
                        PieceCodec.Effort.USUAL,
                        bytes,
                        content -> content.writeUTF("password"));
        return bytes.toByteArray();
    }

    private static String read(PieceCipher cipher, String name, byte[] piece) throws IOException {
        return new PieceCodec(cipher)
                .read(name, new ByteArrayInputStream(piece), content -> content.readUTF());
    }
}
