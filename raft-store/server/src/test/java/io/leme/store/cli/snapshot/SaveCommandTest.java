package io.leme.store.cli.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.leme.store.RunningStore;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.MaintenanceGrpc;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.SnapshotRequest;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What `leme snapshot save` does with that which is at its path.
@Tag("server")
final class SaveCommandTest {
    @TempDir private Path directory;
    @AutoClose private RunningStore store;
    private Path file;

    @BeforeEach
    void saveOneKey() throws Exception {
        store = RunningStore.start(directory.resolve("first"), "http", "--unsafe-no-fsync");
        file = directory.resolve("snapshot");
        put(store);
        save(store, file).outputWith(0);
    }

    @Test
    void onlyAnOlderSnapshotOfTheSameClusterIsReplaced() throws Exception {
        save(store, file).outputWith(0);
        put(store);
        Path database = database(store);
        save(store, file).outputWith(0);

        try (var other = RunningStore.start(directory.resolve("other"), "http")) {
            assertKept(other, database, "of another cluster");
            for (int i = 0; i < 5; i++) {
                assertKept(other, file, "of another cluster");
                put(other);
            }
        }
        save(store, database).outputWith(0);
    }

    @Test
    void aRestoredClusterReplacesItsSourceButNothingLater() throws Exception {
        put(store);
        Path later = directory.resolve("later");
        save(store, later).outputWith(0);
        Path restored = directory.resolve("restored");
        CommandRun.restore(file.toString(), "--data-dir=" + restored.resolve("member"))
                .outputWith(0);

        try (var other = RunningStore.start(restored, "http")) {
            put(other);
            put(other);
            assertKept(other, later, "writes that this one lacks");
            save(other, file).outputWith(0);
            save(other, file).outputWith(0);
        }
    }

    @Test
    void whatIsNoSoundSnapshotIsKept() throws IOException {
        byte[] whole = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(whole, whole.length - 512));

        assertKept(store, file, "is damaged");
        assertKept(store, Files.writeString(file, "notes"), "is not a snapshot");
        save(store, Files.writeString(file, "")).outputWith(0);
    }

    @Test
    void aLinkIsFollowedAndAnythingButAFileIsRefused() throws IOException {
        Path link = Files.createSymbolicLink(directory.resolve("link"), Path.of("new"));
        Path loop = Files.createSymbolicLink(directory.resolve("loop"), Path.of("loop"));

        save(store, link).outputWith(0);
        save(store, link).outputWith(0);

        assertThat(link).isSymbolicLink();
        assertThat(Files.isRegularFile(directory.resolve("new"), LinkOption.NOFOLLOW_LINKS))
                .isTrue();
        assertThat(save(store, loop).outputWith(1)).contains("not a regular file");
        assertThat(save(store, directory).outputWith(1)).contains("not a regular file");
    }

    private void assertKept(RunningStore source, Path target, String reason) throws IOException {
        byte[] before = Files.readAllBytes(target);

        assertThat(save(source, target).outputWith(1)).contains("is not replaced", reason);
        assertThat(target).hasBinaryContent(before);
        assertThat(directory).isDirectoryNotContaining("glob:**.part");
    }

    /// As `etcdctl snapshot save` writes it.
    private Path database(RunningStore source) throws IOException {
        Path database = directory.resolve("database");
        var pieces =
                MaintenanceGrpc.newBlockingStub(source.connect())
                        .snapshot(SnapshotRequest.getDefaultInstance());
        try (OutputStream target = Files.newOutputStream(database)) {
            while (pieces.hasNext()) {
                pieces.next().getBlob().writeTo(target);
            }
        }
        return database;
    }

    private static void put(RunningStore target) {
        var request = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("a")).build();
        var _ = KVGrpc.newBlockingStub(target.connect()).put(request);
    }

    private static CommandRun save(RunningStore source, Path target) {
        return CommandRun.of(
                "save",
                InputStream.nullInputStream(),
                target.toString(),
                "--endpoints=127.0.0.1:" + source.clientPort);
    }
}
