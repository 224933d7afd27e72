package io.leme.store.server;

import static io.leme.store.apply.StateUnderTest.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.leme.fixtures.Programs;
import io.leme.store.apply.BackendKind;
import io.leme.store.apply.StateUnderTest;
import io.leme.store.config.InvalidSettingsException;
import io.leme.store.config.MemberDirectory;
import io.leme.store.config.MemberDirectory.Owner;
import io.leme.store.conformance.process.Tool;
import io.leme.store.mvcc.ReadView;
import io.leme.store.offline.etcd.EtcdExport;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The logs are those of etcd 3.7: one of a restore for three members, and one after a put.
@Tag("cluster")
class EtcdDirectoryImportTest {
    private static final String LOG = "0000000000000000-0000000000000000.wal";

    @TempDir Path directory;
    private InProcessMember member;
    private Path database;

    @BeforeEach
    void aDatabaseWithOneKey() throws IOException {
        member = new InProcessMember(directory, "my member");
        database = Files.createDirectories(member.directory.resolve("member/snap")).resolve("db");
        try (var state = new StateUnderTest(directory.resolve("s"), BackendKind.HEAP.factory())) {
            state.apply(put("a", "1"));
            try (ReadView view = state.applier().open();
                    OutputStream target = Files.newOutputStream(database)) {
                EtcdExport.of(view.rows()).writeTo(target);
            }
        }
    }

    @Test
    @Tag("process")
    void restoredMembersFormTheClusterThatTheRestoreWasGiven() throws Exception {
        Programs.require("etcdctl");
        try (var a = new InProcessMember(directory, "a");
                var b = new InProcessMember(directory, "b")) {
            for (InProcessMember each : List.of(a, b)) {
                Tool.etcdctl(
                                "snapshot",
                                "restore",
                                database.toString(),
                                "--skip-hash-check",
                                "--name=" + each.name,
                                "--data-dir=" + each.directory,
                                "--initial-cluster=a=%s,b=%s".formatted(a.peerUrl, b.peerUrl),
                                "--initial-advertise-peer-urls=" + each.peerUrl)
                        .orFail();
                each.start();
            }
            a.awaitReady();
            a.put("b");

            assertThat(b.all().getCount()).isEqualTo(2);
            assertThat(b.members()).hasSize(2);
        }
    }

    @Test
    void aRestoreIsImportedOnceAndItsFilesStay() throws IOException {
        Path wal = directory.resolve("wal");
        writeLog(wal, golden("restored.wal"));
        byte[] before = Files.readAllBytes(database);
        // What an interrupted import leaves.
        Files.createDirectories(member.directory.resolve("restore.partial"));
        Files.createDirectories(member.directory.resolve("state/current"));

        EtcdDirectoryImport.run(member.settings("--wal-dir=" + wal));
        Path later = Files.createFile(member.directory.resolve("state/later"));
        EtcdDirectoryImport.run(member.settings("--wal-dir=" + wal));

        Owner owner = MemberDirectory.owner(member.directory).orElseThrow();
        assertThat(Long.toUnsignedString(owner.memberId())).isEqualTo("17160769210201164577");
        assertThat(owner.founders().stream().mapToInt(each -> each.peerUrls().size()))
                .containsExactly(1, 2, 1);
        assertThat(later).exists();
        assertThat(database).hasBinaryContent(before);
        assertThat(wal.resolve(LOG)).hasBinaryContent(golden("restored.wal"));
    }

    @Test
    void aDirectoryThatEtcdHasUsedIsRefusedWithTheCommandsToRun() throws IOException {
        writeLog(golden("used.wal"));

        assertThat(refusal())
                .contains(
                        "etcdctl snapshot save etcd.db",
                        "leme import etcd-snapshot etcd.db '--name=my member'",
                        "--initial-advertise-peer-urls=" + member.peerUrl);
    }

    @Test
    void aDatabaseWithoutALogAndALogWithoutADatabaseAreRefused() throws IOException {
        assertThat(refusal()).contains("is a data directory of etcd");

        writeLog(golden("restored.wal"));
        Files.delete(database);
        assertThat(refusal()).contains("is a data directory of etcd");
    }

    @Test
    void aLogThatIsCutShortOrDamagedOrContinuedIsRefused() throws IOException {
        byte[] log = golden("restored.wal");
        for (int length = 0; length < log.length - 16; length += 4) {
            writeLog(Arrays.copyOf(log, length));
            assertThat(refusal()).contains("is a data directory of etcd");
        }

        byte[] damaged = log.clone();
        damaged[170] ^= 1;
        writeLog(damaged);
        assertThat(refusal()).contains("is a data directory of etcd");

        writeLog(log);
        Files.createFile(
                member.directory.resolve("member/wal/0000000000000001-0000000000000009.wal"));
        assertThat(refusal()).contains("is a data directory of etcd");
    }

    @Test
    void aDamagedDatabaseLeavesNoMember() throws IOException {
        writeLog(golden("restored.wal"));
        Files.write(database, Arrays.copyOf(Files.readAllBytes(database), 3 * 4_096));

        assertThat(refusal()).contains("the database is damaged");
    }

    private String refusal() {
        String message =
                assertThatExceptionOfType(InvalidSettingsException.class)
                        .isThrownBy(member::start)
                        .actual()
                        .getMessage();
        assertThat(MemberDirectory.owner(member.directory)).isEmpty();
        assertThat(member.directory.resolve("state")).doesNotExist();
        return message;
    }

    private void writeLog(byte[] content) throws IOException {
        writeLog(member.directory.resolve("member/wal"), content);
    }

    private static void writeLog(Path wal, byte[] content) throws IOException {
        Files.write(Files.createDirectories(wal).resolve(LOG), content);
    }

    private static byte[] golden(String name) throws IOException {
        try (InputStream file =
                EtcdDirectoryImportTest.class.getResourceAsStream("/golden/snapshot/" + name)) {
            return file.readAllBytes();
        }
    }
}
