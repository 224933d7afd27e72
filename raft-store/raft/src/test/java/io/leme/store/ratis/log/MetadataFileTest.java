package io.leme.store.ratis.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.store.base.DamagedDataException;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class MetadataFileTest {
    @TempDir Path directory;

    @ParameterizedTest
    @EnumSource
    void eachFlippedBitAndEachCutIsFound(MetadataFile file) throws IOException {
        file.write(directory, content(file));
        byte[] whole = Files.readAllBytes(path(file));

        for (int bit = 0; bit < whole.length * 8; bit++) {
            byte[] flipped = whole.clone();
            flipped[bit / 8] ^= (byte) (1 << (bit % 8));
            for (byte[] damaged : List.of(flipped, Arrays.copyOf(whole, bit / 8))) {
                Files.delete(path(file));
                Files.write(path(file), damaged);
                assertThatThrownBy(() -> file.read(directory), "bit %d", bit)
                        .hasCauseInstanceOf(DamagedDataException.class);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void aMissingFileIsRestoredFromItsCopy(MetadataFile file) throws IOException {
        file.write(directory, content(file));
        Files.delete(path(file));
        assertThatThrownBy(() -> file.read(directory)).hasMessageContaining("is missing");

        file.restore(directory);

        assertThat(file.read(directory)).contains(content(file));
    }

    @Test
    void theFileOfAnEarlierReleaseOutranksTheCopyAndRenewsIt() throws IOException {
        MetadataFile file = MetadataFile.TERM_AND_VOTE;
        file.write(directory, content(file));
        Files.writeString(path(file), "#\n#-\nterm=9\nvotedFor=\n");

        file.restore(directory);
        file.refresh(directory);
        Files.delete(path(file));
        file.restore(directory);

        assertThat(MetadataFile.readTerm(directory)).isEqualTo(9);
    }

    @Test
    void theParsersOfEarlierReleasesSkipTheChecksums() throws IOException {
        for (MetadataFile file : MetadataFile.values()) {
            file.write(directory, content(file));
        }

        var vote = new Properties();
        vote.load(new StringReader(Files.readString(path(MetadataFile.TERM_AND_VOTE))));
        var entry = LogEntryProto.parseFrom(Files.readAllBytes(path(MetadataFile.CONFIGURATION)));

        assertThat(vote).isEqualTo(Map.of("term", "7", "votedFor", "a1"));
        assertThat(entry.getAllFields())
                .isEqualTo(
                        LogEntryProto.parseFrom(content(MetadataFile.CONFIGURATION))
                                .getAllFields());
    }

    private Path path(MetadataFile file) {
        return directory.resolve(
                file == MetadataFile.CONFIGURATION ? "raft-meta.conf" : "raft-meta");
    }

    private static byte[] content(MetadataFile file) {
        var entry = LogEntryProto.newBuilder().setTerm(7).setIndex(40);
        entry.getConfigurationEntryBuilder().addPeersBuilder().setId(ByteString.copyFromUtf8("a1"));
        return file == MetadataFile.CONFIGURATION
                ? entry.build().toByteArray()
                : "term=7\nvotedFor=a1\n".getBytes(UTF_8);
    }
}
