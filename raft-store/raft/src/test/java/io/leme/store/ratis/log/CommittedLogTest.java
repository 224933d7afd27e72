package io.leme.store.ratis.log;

import static io.leme.store.ratis.Cluster.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.consensus.CommittedEntry;
import io.leme.store.consensus.CommittedLog;
import io.leme.store.ratis.Cluster;
import io.leme.store.ratis.config.RatisSettings.Retention;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A member that would keep no entries, but keeps up to 300 for the archive.
@Tag("server")
final class CommittedLogTest {
    private static final Retention FOR_ARCHIVE = new Retention(20, 0, 4096, 300);

    @TempDir private Path directory;
    @AutoClose private Cluster cluster;

    @BeforeEach
    void start() {
        cluster = Cluster.start(directory, 1, FOR_ARCHIVE, Optional.empty());
    }

    @Test
    void aReaderFollowsTheLogOverItsFilesAndARestart() throws IOException {
        write(60);
        cluster.stop(1);
        cluster.start(1);
        CommittedLog log = cluster.leader().log().committedLog();
        List<CommittedEntry> entries = new ArrayList<>();
        for (int round = 0; round < 10; round++) {
            write(7);
            while (entries.size() <= applied()) {
                List<CommittedEntry> more = log.read(entries.size(), applied(), 1000);
                assertThat(more).hasSizeBetween(1, 6);
                more.forEach(entry -> entries.add(copyOf(entry)));
            }
        }

        assertAreTheAppliedLines(entries);
        assertThat(log.read(70, 70, 1)).containsExactly(entries.get(70));

        log.keepAfter(100);
        write(40);
        eventually("archived entries are deleted", () -> firstInLog() > 50);
        assertThat(log.read(101, 101, 1)).containsExactly(entries.get(101));
    }

    @Test
    void restartsDoNotLetTheLogGrowBeyondItsBound() {
        write(200);
        cluster.stop(1);
        cluster.start(1);
        write(150);

        eventually("the oldest entries are deleted", () -> firstInLog() > 100);
        eventually("and their file", () -> readsNothingAt(1));
    }

    @Test
    void aDamagedEntryEndsTheRead() throws IOException {
        write(40);
        Path file = Segment.in(cluster.settings(1).segments()).getFirst().file();
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 1;
        Files.write(file, bytes);

        CommittedLog log = cluster.leader().log().committedLog();
        int intact = log.read(0, applied(), 1 << 20).size();

        assertThat(intact).isBetween(5, 30);
        assertThat(readsNothingAt(intact)).isTrue();
    }

    @Test
    void entriesAreWholeWhereverTheBufferAndTheFilesEnd() throws IOException {
        var random = new SplittableRandom(1);
        for (int i = 0; i < 60; i++) {
            int repeats = 1 + random.nextInt(1 << random.nextInt(17));
            Cluster.get(cluster.leader().submit((i + ",").repeat(repeats)));
        }
        for (int maxBytes = 1; maxBytes < 4 << 20; maxBytes *= 3) {
            var tail = new LogTail(cluster.settings(1).segments());
            List<CommittedEntry> entries = new ArrayList<>();
            while (entries.size() <= applied()) {
                List<CommittedEntry> more = tail.read(entries.size(), applied(), maxBytes);
                assertThat(more).isNotEmpty();
                more.forEach(entry -> entries.add(copyOf(entry)));
            }
            assertAreTheAppliedLines(entries);
        }
    }

    @Test
    void entriesThatFitAreNotCopiedToTheHeap() throws IOException {
        write(40);

        assertThat(cluster.leader().log().committedLog().read(0, applied(), 1 << 20))
                .filteredOn(entry -> entry.envelopes().isDirect())
                .hasSize(40);
    }

    @Test
    void aFileThatWasCutEndsTheRead() throws IOException {
        write(40);
        Segment first = Segment.in(cluster.settings(1).segments()).getFirst();
        byte[] bytes = Files.readAllBytes(first.file());
        Files.write(first.file(), Arrays.copyOf(bytes, bytes.length - 1));

        assertThat(cluster.leader().log().committedLog().read(0, applied(), 1 << 20))
                .hasSize((int) first.last().orElseThrow());
    }

    private void assertAreTheAppliedLines(List<CommittedEntry> entries) {
        assertThat(entries)
                .filteredOn(entry -> entry.envelopes().hasRemaining())
                .map(entry -> UTF_8.decode(entry.envelopes().duplicate()).toString())
                .isEqualTo(cluster.leader().state().lines());
    }

    private static CommittedEntry copyOf(CommittedEntry entry) {
        ByteBuffer bytes = entry.envelopes().duplicate();
        return new CommittedEntry(
                entry.position(), ByteBuffer.allocate(bytes.remaining()).put(bytes).flip());
    }

    private boolean readsNothingAt(long index) {
        try {
            return cluster.leader().log().committedLog().read(index, index, 1).isEmpty();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private void write(int lines) {
        for (int i = 0; i < lines; i++) {
            Cluster.get(cluster.leader().submit(applied() + "x".repeat(130)));
        }
    }

    private long applied() {
        return cluster.leader().log().leadership().appliedIndex();
    }

    private long firstInLog() {
        return cluster.leader().division().getRaftLog().getStartIndex();
    }
}
