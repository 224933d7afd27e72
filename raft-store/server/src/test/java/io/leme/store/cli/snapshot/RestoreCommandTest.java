package io.leme.store.cli.snapshot;

import static io.leme.store.StoreCalls.putRequest;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.leme.common.cli.CommandLine;
import io.leme.common.cli.StoreCommands;
import io.leme.store.RunningStore;
import io.leme.store.rpc.SnapshotDownload;
import io.leme.wire.rpc.DeleteRangeRequest;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.LeaseGrantRequest;
import io.leme.wire.rpc.LeaseGrpc;
import io.leme.wire.rpc.LeaseRevokeRequest;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.TxnRequest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The commands, on the encrypted archive of a member in this process.
@Tag("server")
final class RestoreCommandTest {
    private static final int MANY = 600;

    @TempDir private static Path directory;
    private static ArchiveFolder folder;
    @AutoClose private static RunningStore store;

    private static ManagedChannel channel;

    /// Of the keys as they were before the test has changed them.
    private static long revision;

    @BeforeAll
    static void archiveKeys() throws Exception {
        folder = ArchiveFolder.in(directory);
        store =
                RunningStore.start(
                        directory,
                        "http",
                        folder.urlFlag(),
                        folder.keysFlag(),
                        "--unsafe-no-fsync");
        channel = store.inProcessChannel("test");
        folder.awaitHead(1);
        for (long lease = 1; lease <= 3; lease++) {
            var _ =
                    leases().leaseGrant(
                                    LeaseGrantRequest.newBuilder()
                                            .setID(lease)
                                            .setTTL(3600)
                                            .build());
        }
        Stream.of("a/changed", "a/deleted", "a/same", "a0", "b/raced", "b/written", "c/lock")
                .forEach(key -> put(key, "old", 0));
        put("a/expired", "old", 1);
        put("a/leased", "old", 2);
        put("b/expiring", "old", 3);
        for (int first = 0; first < MANY; first += 100) {
            var txn = TxnRequest.newBuilder();
            IntStream.range(first, first + 100)
                    .forEach(i ->
                            txn.addSuccessBuilder()
                                    .getRequestPutBuilder()
                                    .setKey(bytes("many/" + i))
                                    .setValue(bytes("v".repeat(i < 10 ? 100_000 : 1))));
            revision = kv().txn(txn.build()).getHeader().getRevision();
        }
        put("later", "new", 0);
        folder.awaitHead(1);
        assertThat(CommandRun.verify(folder.archiveFlag(), folder.keysFlag()).outputWith(0))
                .contains("to revision " + (revision + 1), "the archive is whole");
    }

    @Test
    void aRestoredDirectoryStartsAtThatRevision(@TempDir Path other) throws Exception {
        String output =
                CommandRun.restore(
                                folder.archiveFlag(),
                                folder.keysFlag(),
                                at(),
                                "--bump-revision=0",
                                "--data-dir=" + other.resolve("member"))
                        .outputWith(0);

        assertThat(output)
                .contains(
                        "reached revision " + revision + " at 2", "restored revision " + revision);
        try (var restored = RunningStore.start(other, "http", "--unsafe-no-fsync")) {
            ManagedChannel client = restored.inProcessChannel("test");
            var all = KVGrpc.newBlockingStub(client).range(prefix("").setCountOnly(true).build());
            assertThat(all.getHeader().getRevision()).isEqualTo(revision);
            assertThat(all.getCount()).isEqualTo(MANY + 10);
        }
    }

    @Test
    void aRefusalLeavesNothingBehind(@TempDir Path other) {
        String target = "--data-dir=" + other.resolve("member");

        assertThat(CommandRun.restore(folder.archiveFlag(), target).outputWith(1))
                .contains(".base cannot be read: it is encrypted, and no key was given");
        assertThat(
                        CommandRun.restore(
                                        folder.archiveFlag(), folder.keysFlag(), target, "--at=1d")
                                .outputWith(1))
                .contains("is before the archive");
        assertThat(CommandRun.verify(folder.archiveFlag(), "--temp-dir=" + other).outputWith(1))
                .contains("the archive is not whole");
        assertThat(other).isEmptyDirectory();
    }

    @Test
    void keysAreWrittenOnlyAfterConsentAndAsFarAsAsked() {
        put("a/changed", "new", 0);
        put("a/created", "new", 0);
        put("a/leased", "new", 0);
        put("a0", "new", 0);
        var _ =
                kv().deleteRange(
                                DeleteRangeRequest.newBuilder().setKey(bytes("a/deleted")).build());
        revoke(1);
        List<String> before = values("a");

        assertThat(restoreKeys("a/", "n", () -> {}).outputWith(1))
                .contains(
                        "create a/deleted",
                        "update a/changed",
                        "keep (created later) a/created",
                        "skip (its lease has ended) a/expired",
                        "1 unchanged",
                        "nothing was written");
        assertThat(values("a")).isEqualTo(before);

        assertThat(restoreKeys("a/", "y", () -> {}).outputWith(0)).contains("made 3 of 3 changes");
        assertThat(values("a"))
                .containsExactly(
                        "a/changed=old",
                        "a/created=new",
                        "a/deleted=old",
                        "a/leased=old with 2",
                        "a/same=old",
                        "a0=new");

        restoreKeys("a/", "", () -> {}, "--yes", "--delete-newer", "--regrant-leases")
                .outputWith(0);
        assertThat(values("a/"))
                .containsExactly(
                        "a/changed=old",
                        "a/deleted=old",
                        "a/expired=old with 1",
                        "a/leased=old with 2",
                        "a/same=old");
    }

    @Test
    void whatChangesAfterThePlanIsLeftAlone() {
        Stream.of("b/expiring", "b/newer", "b/raced", "b/written")
                .forEach(key -> put(key, "new", 0));
        Runnable whileAsked =
                () -> {
                    put("b/raced", "newest", 0);
                    put("b/newer", "newest", 0);
                    revoke(3);
                };

        assertThat(restoreKeys("b/", "yes", whileAsked, "--delete-newer").outputWith(1))
                .contains(
                        "(changed since the plan) b/raced",
                        "has ended since the plan) b/expiring",
                        "made 1 of 4");
        assertThat(values("b/"))
                .containsExactly(
                        "b/expiring=new", "b/newer=newest", "b/raced=newest", "b/written=old");
    }

    @Test
    void thePlanNamesKeysThatALiveLeaseHolds() {
        put("c/lock", "new", 2);
        put("c/newer", "new", 2);

        assertThat(restoreKeys("c/", "n", () -> {}, "--delete-newer").outputWith(1))
                .contains(
                        "update c/lock (now held by live lease 0000000000000002)",
                        "delete c/newer (now held by live lease 0000000000000002)",
                        "live leases hold 2 of the keys");
    }

    @Test
    void takesTheFirstMemberThatAnswersAndAPasswordFromItsInput() {
        put("d/newer", "new", 0);

        var run =
                CommandRun.of(
                        "restore",
                        new ByteArrayInputStream("secret\ny\n".getBytes(UTF_8)),
                        folder.archiveFlag(),
                        folder.keysFlag(),
                        at(),
                        "--prefix=d/",
                        "--delete-newer",
                        "--user=alice",
                        "--endpoints=" + absentMember() + ",127.0.0.1:" + store.clientPort);

        assertThat(run.outputWith(0)).contains("changes to " + endpoint(), "made 1 of 1");
    }

    @Test
    void manyKeysTakeSeveralPagesAndTransactions() {
        var all = prefix("many/");
        var _ =
                kv().deleteRange(
                                DeleteRangeRequest.newBuilder()
                                        .setKey(all.getKey())
                                        .setRangeEnd(all.getRangeEnd())
                                        .build());

        assertThat(restoreKeys("many/", "y", () -> {}).outputWith(0)).contains("made 600 of 600");
        assertThat(restoreKeys("many/", "", () -> {}).outputWith(0))
                .contains("plan: 600 unchanged");
    }

    @Test
    void aSnapshotIsVerifiedToo(@TempDir Path other) throws IOException {
        Path file = other.resolve("saved.db");
        var members =
                SnapshotCommands.members(
                        CommandLine.parse(StoreCommands.SNAPSHOT, List.of("save", "x")),
                        Map.of("ETCDCTL_ENDPOINTS", absentMember() + "," + endpoint()));
        SnapshotDownload.ofFirstAvailable(members).to(file);

        assertThat(CommandRun.verify(file.toString()).outputWith(0)).contains("is whole: revision");
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 1;
        Files.write(file, bytes);
        assertThat(CommandRun.verify(file.toString()).outputWith(1)).contains(file + " is damaged");
    }

    @ParameterizedTest
    @CsvSource({
        "--name=a, name either a snapshot FILE or --archive-url URL",
        "x.db --prefix=a --prefix=b, --prefix may be given only once",
        "x.db --bump-revision=-1, is not a number from 0",
        "x.db --bump-revision=0 --mark-compacted, needs a --bump-revision above 0",
        "x.db --at=10m, --at needs --archive",
        "--archive=x --at=noon, --at: \"noon\" is not a time",
        "--archive=x --at=1m --at-revision=2, exclude each other",
        "--archive=ftp://x, --archive: expected a folder",
        "--archive=x --prefix=a, --prefix needs --endpoint",
        "--archive=x --delete-newer, --delete-newer needs --prefix",
        "--archive=x --up-data-dir=y --name=z, --up-data-dir takes the place of --name"
    })
    void optionsThatDoNotFitAreNamed(String words, String problem) {
        assertThat(CommandRun.restore(words.split(" ")).outputWith(2)).contains(problem);
    }

    /// @param whileAsked runs between the plan and the answer
    private static CommandRun restoreKeys(
            String prefix, String answer, Runnable whileAsked, String... more) {
        var input =
                new ByteArrayInputStream((answer + "\n").getBytes(UTF_8)) {
                    @Override
                    public synchronized int read(byte[] target, int offset, int length) {
                        whileAsked.run();
                        return super.read(target, offset, length);
                    }
                };
        var words =
                Stream.of(
                        folder.archiveFlag(),
                        folder.keysFlag(),
                        at(),
                        "--prefix=" + prefix,
                        "--endpoint=" + endpoint());
        return CommandRun.of(
                "restore", input, Stream.concat(words, Stream.of(more)).toArray(String[]::new));
    }

    private static String absentMember() {
        return "unix://" + directory.resolve("absent");
    }

    private static String at() {
        return "--at-revision=" + revision;
    }

    private static String endpoint() {
        return "http://127.0.0.1:" + store.clientPort;
    }

    private static void put(String key, String value, long lease) {
        var _ = kv().put(putRequest(key, value, lease));
    }

    private static void revoke(long lease) {
        var _ = leases().leaseRevoke(LeaseRevokeRequest.newBuilder().setID(lease).build());
    }

    private static List<String> values(String prefix) {
        return kv().range(prefix(prefix).build()).getKvsList().stream()
                .map(kv ->
                        kv.getKey().toStringUtf8()
                                + "="
                                + kv.getValue().toStringUtf8()
                                + (kv.getLease() == 0 ? "" : " with " + kv.getLease()))
                .toList();
    }

    private static RangeRequest.Builder prefix(String prefix) {
        return RangeRequest.newBuilder()
                .setKey(bytes(prefix + " "))
                .setRangeEnd(bytes(prefix + "~"));
    }

    private static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    private static KVGrpc.KVBlockingStub kv() {
        return KVGrpc.newBlockingStub(channel);
    }

    private static LeaseGrpc.LeaseBlockingStub leases() {
        return LeaseGrpc.newBlockingStub(channel);
    }
}
