package io.leme.store.storage.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.fuzz.FuzzInputs;
import io.leme.fixtures.fuzz.FuzzTarget;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// What is unpacked stays in its directory, and is not larger than the archive.
class ArchiveFuzzTest implements FuzzTarget {
    private final ScratchDirectory scratch = new ScratchDirectory();

    @Override
    public List<byte[]> seeds() throws IOException {
        Path files = scratch.emptied();
        Files.writeString(files.resolve("CURRENT"), "MANIFEST-000001\n");
        Files.write(files.resolve("MANIFEST-000001"), new byte[512]);
        Files.write(files.resolve("empty"), new byte[0]);
        var archive = new ByteArrayOutputStream();
        new TarWriter(files).writeTo(archive);
        return List.of(FuzzInputs.packZeros(archive.toByteArray()));
    }

    @Override
    public boolean accepts(byte[] input) throws IOException {
        byte[] archive = FuzzInputs.withTarChecksums(FuzzInputs.unpackZeros(input));
        Path parent = scratch.emptied();
        Path directory = Files.createDirectory(parent.resolve("unpacked"));
        try {
            new TarReader(new ByteArrayInputStream(archive)).unpack(directory);
        } catch (IOException refused) {
            return false;
        } finally {
            assertThat(parent.toFile().list()).hasSize(1);
        }
        long bytes =
                Stream.of(directory.toFile().listFiles()).mapToLong(each -> each.length()).sum();
        assertThat(bytes).isLessThan(archive.length);
        return true;
    }

    /// Two bytes of the input may stand for 288 zeros.
    @Override
    public long maxAllocatedBytes(int inputBytes) {
        return (1 << 20) + 3000L * inputBytes;
    }

    @Override
    public int inputsPerRound() {
        return 300;
    }
}
