package io.leme.store.service.maintenance;

import static io.leme.store.apply.StateUnderTest.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.leme.fixtures.Eventually;
import io.leme.store.apply.BackendKind;
import io.leme.store.apply.StateUnderTest;
import io.leme.store.base.Bytes;
import io.leme.store.command.Command;
import io.leme.store.command.Compact;
import io.leme.store.command.Fence;
import io.leme.store.command.FollowChange;
import io.leme.store.command.FollowState;
import io.leme.store.command.KeyVersion;
import io.leme.store.command.MetaChange;
import io.leme.store.command.SwitchAlarm;
import io.leme.store.error.StoreErrorException;
import io.leme.store.offline.bolt.BoltWriter;
import io.leme.store.offline.etcd.EtcdExport;
import io.leme.store.service.maintenance.SnapshotArchives.Content;
import io.leme.store.service.maintenance.SnapshotArchives.Format;
import io.leme.store.service.maintenance.SnapshotArchives.Receiver;
import io.leme.store.storage.StateFormat;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotArchivesTest {
    private static final Duration BOUND = Duration.ofMinutes(2);

    @TempDir Path directory;
    @AutoClose private StateUnderTest state;
    private SnapshotArchives snapshots;

    /// A client that stays connected.
    private interface Connected extends Receiver {
        @Override
        default void requireConnected() {}
    }

    /// A client that has disconnected.
    private static final class Gone implements Receiver {
        @Override
        public void requireConnected() {
            throw new UncheckedIOException(new IOException("gone"));
        }

        @Override
        public void receive(Content content, Runnable whileWaiting) throws IOException {
            throw new IOException("gone while it was sent to");
        }
    }

    @BeforeEach
    void open() {
        state = new StateUnderTest(directory.resolve("state"), BackendKind.HEAP.factory());
        snapshots =
                new SnapshotArchives(
                        state.applier(),
                        state.applier(),
                        BackendKind.HEAP.factory(),
                        rows -> {
                            BoltWriter database = EtcdExport.of(rows);
                            return new Content(database.sizeBytes(), database::writeTo);
                        },
                        directory.resolve("backups"));
        state.apply(put("a", "1"));
    }

    @Test
    void aDatabaseShowsOneMomentWhileWritesGoOnAndTakesNoDiskSpace() throws IOException {
        var before = new ByteArrayOutputStream();
        database((content, whileWaiting) -> content.writer().writeTo(before));

        var during = new ByteArrayOutputStream();
        database((content, whileWaiting) -> {
            state.apply(put("a", "2"), put("b", "1"), new Compact(4));
            state.applier().compactionCompleted().join();
            content.writer().writeTo(during);
            assertThat(directory.resolve("backups")).doesNotExist();
        });

        assertThat(during.toByteArray()).isEqualTo(before.toByteArray());
    }

    @Test
    void aDatabaseIsSentWhenNoArchiveCanBeWritten() throws IOException {
        var database = new ByteArrayOutputStream();
        database((content, whileWaiting) -> content.writer().writeTo(database));
        Files.createFile(directory.resolve("backups"));

        var sent = new ByteArrayOutputStream();
        Connected client = (content, whileWaiting) -> content.writer().writeTo(sent);
        snapshots.send(Format.ARCHIVE, client);

        assertThat(sent.toByteArray()).isEqualTo(database.toByteArray());
    }

    @Test
    void aFollowerSendsNoPartOfARevisionOrOfASnapshot() throws IOException {
        FollowState follower = FollowState.NONE.demoted(2);
        state.apply(new MetaChange.RaiseFormat(StateFormat.FOLLOWING, List.of()));
        state.apply(
                new SwitchAlarm(Fence.initial(0).next().alarm(), true),
                new FollowChange.Transition(FollowState.NONE, follower));
        var before = new ByteArrayOutputStream();
        database((content, _) -> content.writer().writeTo(before));
        var sent = new ByteArrayOutputStream();
        Connected client = (content, _) -> content.writer().writeTo(sent);

        var part =
                new FollowChange.Events(List.of(KeyVersion.deletion(Bytes.utf8("a"), 3, 0)), false);
        state.apply(new FollowChange.Copy(0, part));
        snapshots.send(Format.ARCHIVE, client);
        assertThat(sent.toByteArray()).isEqualTo(before.toByteArray());

        state.apply(new FollowChange.Transition(follower, follower.importing()));
        for (Format format : Format.values()) {
            assertThatExceptionOfType(StoreErrorException.class)
                    .isThrownBy(() -> snapshots.send(format, client))
                    .withMessageContaining("still copying");
        }
    }

    @Test
    void nothingIsKeptForClientsThatHaveGone() {
        for (int i = 0; i < 3; i++) {
            for (Format format : Format.values()) {
                assertThatIOException().isThrownBy(() -> snapshots.send(format, new Gone()));
            }
        }

        assertThat(state.applier().openViews()).isZero();
        assertThat(directory.resolve("backups")).isEmptyDirectory();
    }

    @Test
    void measuringEndsWhenTheClientHasGone() {
        state.apply(
                IntStream.range(0, 500).mapToObj(i -> put("k" + i, "")).toArray(Command[]::new));

        assertThatExceptionOfType(UncheckedIOException.class)
                .isThrownBy(() -> snapshots.send(Format.ETCD_DATABASE, new Gone()));
        assertThat(state.applier().openViews()).isZero();
    }

    @Test
    void aThirdDatabaseWaitsUntilItsClientHasGone() throws IOException {
        Runnable third =
                () ->
                        assertThatExceptionOfType(UncheckedIOException.class)
                                .isThrownBy(() -> snapshots.send(Format.ETCD_DATABASE, new Gone()));

        database((first, _) -> database((second, _) -> third.run()));
    }

    @Test
    void aClientThatDoesNotReadDoesNotKeepTheStateOpen() throws Exception {
        Thread closing = Thread.ofPlatform().unstarted(state::close);
        database((content, whileWaiting) -> {
            whileWaiting.run();
            closing.start();
            Eventually.eventually("the wait ends", () -> ends(whileWaiting));
        });

        assertThat(closing.join(BOUND)).isTrue();
    }

    private static boolean ends(Runnable whileWaiting) {
        try {
            whileWaiting.run();
            return false;
        } catch (StoreErrorException stopped) {
            return true;
        }
    }

    private void database(Connected client) throws IOException {
        snapshots.send(Format.ETCD_DATABASE, client);
    }
}
