package io.leme.store.ratis.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.consensus.LogPosition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AppliedMarkerTest {
    private static final LogPosition LAST = new LogPosition(2, 7);

    @TempDir Path directory;

    @Test
    void theHighestPositionIsKeptWithoutClosing() {
        AppliedMarker marker = AppliedMarker.open(directory);
        assertThat(marker.position()).isEqualTo(LogPosition.NONE);

        marker.advance(LAST);
        AppliedMarker.open(directory).advance(new LogPosition(1, 3));

        assertThat(AppliedMarker.open(directory).position()).isEqualTo(LAST);
    }

    /// A wrong position could commit an entry that no quorum has.
    @Test
    void aDamagedMarkerCountsAsNone() throws IOException {
        AppliedMarker.open(directory).advance(LAST);
        AppliedMarker.open(directory).synced(9);
        Path file = directory.resolve("applied");
        byte[] intact = Files.readAllBytes(file);

        for (int at = 0; at < intact.length; at++) {
            byte[] damaged = intact.clone();
            damaged[at] ^= 8;
            Files.write(file, damaged);

            // The position has the first 20 bytes, and the synced index the last 16.
            AppliedMarker marker = AppliedMarker.open(directory);
            assertThat(marker.position()).isEqualTo(at < 20 ? LogPosition.NONE : LAST);
            assertThat(marker.lastOnDisk()).isEqualTo(at < 24 ? 9 : LAST.index());
        }
    }

    @Test
    void aFileThatCannotBeWrittenStopsNothing() {
        AppliedMarker marker = AppliedMarker.open(directory.resolve("missing"));

        marker.advance(LAST);

        assertThat(marker.position()).isEqualTo(LAST);
    }
}
