package io.leme.store.storage.space;

import static io.leme.store.storage.space.FakeDisk.MB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// On a disk of 128 MB the reserve has 16 MB, and 8 MB stay free beside it.
class VolumeTest {
    @TempDir private Path directory;
    private FakeDisk disk;

    @BeforeEach
    void emptyDisk() {
        disk = new FakeDisk(directory, 128 * MB);
    }

    @Test
    void theReserveIsNeededWhetherItIsWrittenOrNot() throws IOException {
        Volume volume = Volume.open(directory, disk);

        for (int check = 0; check < 3; check++) {
            assertThat(volume.check(5 * MB).spareBytes()).isEqualTo((128 - 16 - 8 - 5) * MB);
        }
        assertThat(disk.reserveBytes()).isEqualTo(16 * MB);
    }

    @Test
    void aRunningMemberGivesUpHalfOfTheReserveAndItsNextStartTheRest() throws IOException {
        Volume volume = withReserve();

        for (int attempt = 0; attempt < 3; attempt++) {
            disk.leave(0);
            assertThat(volume.check(0).spareBytes()).isNegative();
            assertThat(disk.reserveBytes()).isEqualTo(8 * MB);
        }

        Volume.open(directory, disk).check(0);
        assertThat(disk.get().freeBytes()).isEqualTo(8 * MB);
    }

    @Test
    void theReserveReturnsOnlyWhenAllOfItFits() throws IOException {
        disk.leave(23 * MB);
        Volume volume = Volume.open(directory, disk);
        assertThat(volume.check(0))
                .asString()
                .endsWith("23.0 MB available, and 24.0 MB are needed");
        assertThat(disk.reserveBytes()).isZero();

        disk.leave(24 * MB);
        volume.check(0);
        volume.check(0);

        assertThat(disk.reserveBytes()).isEqualTo(16 * MB);
    }

    @Test
    void aStartWithoutAnyRoomSaysWhatItHasAndNeeds() {
        disk.leave(MB / 2);

        assertThatIOException()
                .isThrownBy(() -> Volume.open(directory, disk))
                .withMessageContaining("has 0.5 MB available, and 2.0 MB are needed to start");
    }

    @Test
    void aLargeDiskGetsItsWholeReserveWhenItFills() throws IOException {
        disk = new FakeDisk(directory, 100_000 * MB);
        Volume volume = withReserve();
        assertThat(disk.reserveBytes()).isEqualTo(8 * MB);

        disk.leave(4_000 * MB);
        volume.check(0);

        assertThat(disk.reserveBytes()).isEqualTo(16 * MB);
    }

    private Volume withReserve() throws IOException {
        Volume volume = Volume.open(directory, disk);
        volume.check(0);
        volume.check(0);
        return volume;
    }
}
