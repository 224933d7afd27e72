package io.leme.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.common.cli.CommandLine;
import io.leme.common.lifecycle.Closer;
import io.leme.launcher.command.BackupCommands;
import io.leme.store.archive.format.ArchiveKeys;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What the daily `leme backup --create-key` does with that which is at its paths.
@Tag("server")
final class UpBackupCommandTest {
    private static final PrintStream QUIET = new PrintStream(OutputStream.nullOutputStream());

    @AutoClose private final Closer closer = new Closer();
    @TempDir private Path folder;
    private TestMachine original;
    private Path file;
    private Path key;

    @BeforeEach
    void backUpOnce() throws Exception {
        file = folder.resolve("backup");
        key = folder.resolve("key");
        original = machine("original").found();
        backUp(original, file);
    }

    @Test
    void onlyAFileThatTheKeyOpensIsReplaced() throws Exception {
        assertThat(Files.getPosixFilePermissions(key))
                .isEqualTo(Files.getPosixFilePermissions(file))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        Path link = Files.createSymbolicLink(folder.resolve("link"), file);
        byte[] first = Files.readAllBytes(file);
        backUp(original, link);
        assertThat(link).isSymbolicLink();
        assertThat(Files.readAllBytes(file)).isNotEqualTo(first);
        assertKept(original, Files.writeString(folder.resolve("notes"), "some notes"), "not from");

        Files.delete(key);
        assertKept(original, file, "a new key would not open it");
        Path special = folder.resolve("socket");
        try (var socket = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            socket.bind(UnixDomainSocketAddress.of(special));
            assertThatThrownBy(() -> backUp(original, special))
                    .hasMessageContaining("not a regular file");
        }
        assertThatThrownBy(() -> backUp(original, folder.resolve("missing/backup")))
                .hasMessageContaining("does not exist");
        assertThatThrownBy(() -> backUp(original, key)).hasMessageContaining("is the key");
        assertThat(key).doesNotExist();

        Files.writeString(key, ArchiveKeys.generate(new SecureRandom()));
        assertKept(original, file, "encrypted with key");
    }

    @Test
    void aRestoredClusterReplacesTheFileButNoRehearsalAndNoOtherCluster() throws Exception {
        original.close();
        try (TestMachine empty = machine("empty").found()) {
            empty.writeSecret("ahead");
            assertKept(empty, file, "of another cluster");
        }
        try (TestMachine rehearsal = restore("rehearsal", true)) {
            assertKept(rehearsal, file, "of another cluster");
        }

        TestMachine restored = restore("restored", false);

        backUp(restored, file);
        backUp(restored, file);
    }

    private TestMachine machine(String name) {
        return closer.add(new TestMachine(folder.resolve(name)));
    }

    private TestMachine restore(String name, boolean rehearsal) throws Exception {
        TestMachine machine = machine(name);
        new UpRestoreCommand(QUIET)
                .run(
                        CommandLine.parse(
                                BackupCommands.RESTORE,
                                words(machine, file, "--rehearsal=" + rehearsal)));
        return machine.start(machine.ports());
    }

    private void assertKept(TestMachine source, Path target, String reason) throws Exception {
        byte[] before = Files.readAllBytes(target);

        assertThatThrownBy(() -> backUp(source, target))
                .hasMessageContainingAll("is not replaced", reason);
        assertThat(target).hasBinaryContent(before);
        assertThat(folder).isDirectoryNotContaining("glob:**.part");
    }

    private void backUp(TestMachine source, Path target) throws Exception {
        new UpBackupCommand(QUIET, QUIET, Map.of())
                .run(
                        CommandLine.parse(
                                BackupCommands.BACKUP, words(source, target, "--create-key")));
    }

    private List<String> words(TestMachine machine, Path target, String flag) {
        return List.of(target.toString(), "--key-file=" + key, "--data-dir=" + machine.data, flag);
    }
}
