package io.leme.store;

import static io.leme.fixtures.Eventually.assertEventually;
import static io.leme.store.StoreCalls.inSpace;
import static io.leme.store.StoreCalls.putRequest;
import static io.leme.store.StoreCalls.withHeader;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import io.leme.store.error.StoreError;
import io.leme.store.rpc.call.SpaceHeader;
import io.leme.wire.auth.Permission;
import io.leme.wire.lock.LockGrpc;
import io.leme.wire.lock.LockRequest;
import io.leme.wire.rpc.AuthGrpc;
import io.leme.wire.rpc.AuthRoleAddRequest;
import io.leme.wire.rpc.AuthRoleGrantPermissionRequest;
import io.leme.wire.rpc.Compare;
import io.leme.wire.rpc.DeleteRangeRequest;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.LeaseGrantRequest;
import io.leme.wire.rpc.LeaseGrantResponse;
import io.leme.wire.rpc.LeaseGrpc;
import io.leme.wire.rpc.LeaseLeasesRequest;
import io.leme.wire.rpc.LeaseRevokeRequest;
import io.leme.wire.rpc.LeaseStatus;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.RangeStreamResponse;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.space.Amounts;
import io.leme.wire.space.RecordedGrant;
import io.leme.wire.space.Space;
import io.leme.wire.space.SpaceRange;
import io.leme.wire.space.SpaceUsage;
import io.leme.wire.space.SpacesGrpc;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Format 7 is that of a cluster in the middle of an upgrade.
@Tag("server")
class SpacesPortTest {
    private static final String EXCEEDED = "RESOURCE_EXHAUSTED: etcdserver: key space exceeded: ";

    @TempDir private Path directory;
    @AutoClose private RunningStore store;
    private Channel plain;

    private void start(String... flags) throws Exception {
        store = RunningStore.start(directory, "http", flags);
        plain = store.connect();
    }

    @ParameterizedTest
    @ValueSource(ints = {7, 8})
    void limitsHoldOnThePortInProcessAndForLocks(int format) throws Exception {
        start("--max-storage-format=" + format);
        put(plain, "a/k/earlier", "123");
        Channel port = inSpace(plain, "a/", 2, 0);
        Channel inProcess = inSpace(store.inProcessChannel("gateway"), "a/", 2, 0);

        put(port, "a/k/b", "");
        String full = EXCEEDED + "keys: requested 1, used 2, limited to 2";
        assertThatThrownBy(() -> put(port, "a/k/c", "")).hasMessage(full);
        assertThatThrownBy(() -> put(inProcess, "a/k/c", "")).hasMessage(full);
        long lease =
                LeaseGrpc.newBlockingStub(plain)
                        .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(600).build())
                        .getID();
        var lock = LockRequest.newBuilder().setName(text("a/k/lock")).setLease(lease).build();
        assertThatThrownBy(() -> LockGrpc.newBlockingStub(port).lock(lock))
                .hasMessageContaining("key space exceeded");
        put(inProcess, "a/k/b", "1");
        var _ =
                KVGrpc.newBlockingStub(plain)
                        .deleteRange(DeleteRangeRequest.newBuilder().setKey(text("a/k/b")).build());
        put(inProcess, "a/k/c", "");

        assertThat(usage(plain))
                .isEqualTo(
                        SpaceUsage.newBuilder()
                                .setUsed(Amounts.newBuilder().setKeys(2).setBytes(11))
                                .setLargestBytes(10)
                                .build());
        assertThat(store.get("/metrics"))
                .contains("leme_store_storage_format " + (format == 8 ? 8 : 3));
    }

    @Test
    void aRelayedRangeIsOnlyForTheKeysOfASpaceInProcess() throws Exception {
        start();
        put(plain, "a/k/b", "");
        Channel inProcess = store.inProcessChannel("gateway");
        var relayed =
                RangeRequest.newBuilder()
                        .setKey(text("a/k/"))
                        .setRangeEnd(text("b"))
                        .mergeFrom(SpaceRange.newBuilder().setRelayed(true).build().toByteArray())
                        .build();

        for (Channel each : List.of(inProcess, inSpace(inProcess, "a/", 1, 0))) {
            assertThatThrownBy(() -> KVGrpc.newBlockingStub(each).range(relayed))
                    .hasMessageEndingWith(StoreError.INVALID_SPACE.text());
        }
        assertThat(
                        KVGrpc.newBlockingStub(inSpace(plain, "a/", 1, 0))
                                .range(relayed)
                                .getKvs(0)
                                .getKey())
                .isEqualTo(text("a/k/b"));
    }

    @Test
    void aWriteOfASpaceComparesOnlySoMuch() throws Exception {
        start();
        for (int i = 0; i < 4; i++) {
            put(plain, "a/k/" + i, "x".repeat(1 << 20));
        }
        var all =
                Compare.newBuilder()
                        .setKey(text("a/k/"))
                        .setRangeEnd(text("a/k0"))
                        .setVersion(1)
                        .build();
        var delete =
                RequestOp.newBuilder()
                        .setRequestDeleteRange(
                                DeleteRangeRequest.newBuilder().setKey(text("a/k/none")));
        var few = TxnRequest.newBuilder().addCompare(all).addSuccess(delete).build();
        var many = few.toBuilder().addAllCompare(Collections.nCopies(100, all)).build();
        var nested =
                TxnRequest.newBuilder()
                        .addSuccess(RequestOp.newBuilder().setRequestTxn(many))
                        .build();
        var space = KVGrpc.newBlockingStub(inSpace(plain, "a/", 10, 0));

        assertThat(space.txn(few).getSucceeded()).isTrue();
        for (TxnRequest each : List.of(many, nested)) {
            assertThatThrownBy(() -> space.txn(each)).hasMessageContaining("do it in parts");
        }
        assertThat(KVGrpc.newBlockingStub(plain).txn(many).getSucceeded()).isTrue();
    }

    @Test
    void theFirstWritesOfANewClusterAreLimitedExactly() throws Exception {
        start();
        var keys = KVGrpc.newFutureStub(inSpace(plain, "a/", 10, 0));

        var puts =
                IntStream.range(0, 200)
                        .mapToObj(i -> keys.put(putRequest("a/k/" + i, "")))
                        .toList();

        assertThat(puts.stream().filter(put -> catchThrowable(put::get) == null)).hasSize(10);
        assertThat(usage(plain).getUsed().getKeys()).isEqualTo(10);
    }

    @ParameterizedTest
    @ValueSource(ints = {7, 8})
    void aLeaseIsGrantedWithItsRecordOrNotAtAll(int format) throws Exception {
        start("--max-storage-format=" + format);
        var spaces = SpacesGrpc.newBlockingStub(inSpace(plain, "a/", 0, 1));
        var leases = LeaseGrpc.newBlockingStub(plain);
        var unmet = Compare.newBuilder().setKey(text("missing")).setVersion(1);

        assertThat(spaces.grant(grant(1).addCompare(unmet).build()).getID()).isZero();
        LeaseGrantResponse granted = spaces.grant(grant(2).build());
        assertThatThrownBy(() -> spaces.grant(grant(3).build()))
                .hasMessage(EXCEEDED + "leases: requested 1, used 1, limited to 1");
        assertThatThrownBy(() -> spaces.grant(grant(2).build()))
                .hasMessageContaining("lease already exists");
        assertThatThrownBy(() -> spaces.grant(grant(0).build()))
                .hasMessageContaining("invalid key space");
        assertThatThrownBy(() -> SpacesGrpc.newBlockingStub(plain).grant(grant(4).build()))
                .hasMessageContaining("invalid key space");

        assertThat(List.of(granted.getID(), granted.getTTL(), granted.getHeader().getRevision()))
                .containsExactly(2L, 600L, 2L);
        assertThat(leases.leaseLeases(LeaseLeasesRequest.getDefaultInstance()).getLeasesList())
                .map(LeaseStatus::getID)
                .containsExactly(2L);
        var _ = leases.leaseRevoke(LeaseRevokeRequest.newBuilder().setID(2).build());
        assertThat(usage(plain).getUsed().getLeases()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {7, 8})
    void onlyThoseWhoMayReadASpaceLearnWhatItHolds(int format) throws Exception {
        start("--max-storage-format=" + format);
        StoreCalls.addUser(plain, "ann");
        var auth = AuthGrpc.newBlockingStub(plain);
        var _ = auth.roleAdd(AuthRoleAddRequest.newBuilder().setName("one").build());
        var oneKey =
                Permission.newBuilder()
                        .setPermType(Permission.Type.READWRITE)
                        .setKey(text("a/k/a"));
        var _ =
                auth.roleGrantPermission(
                        AuthRoleGrantPermissionRequest.newBuilder()
                                .setName("one")
                                .setPerm(oneKey)
                                .build());
        StoreCalls.grantRole(plain, "ann", "one");
        StoreCalls.enableAuth(plain);
        Channel ann = withHeader(plain, "token", StoreCalls.logIn(plain, "ann"));
        Channel root = withHeader(plain, "token", StoreCalls.logIn(plain, "root"));

        assertThatThrownBy(() -> usage(ann)).hasMessageContaining("permission denied");
        assertThatThrownBy(() -> put(inSpace(ann, "a/", 0, 0), "a/k/a", ""))
                .hasMessageContaining("permission denied");
        assertThatThrownBy(() -> put(inSpace(root, "a/", 0, 0), "a/k/a", ""))
                .hasMessageStartingWith(EXCEEDED);
        put(ann, "a/k/a", "");
        var _ = SpacesGrpc.newBlockingStub(inSpace(root, "a/", 0, 1)).grant(grant(1).build());
        assertThat(usage(root).getUsed())
                .isEqualTo(Amounts.newBuilder().setKeys(1).setBytes(1).setLeases(1).build());
    }

    @Test
    void aCallWithAnInvalidHeaderIsRefused() throws Exception {
        start();

        for (Channel invalid :
                List.of(
                        withHeader(plain, SpaceHeader.KEY, new byte[] {-1}),
                        inSpace(plain, "", 1, 1),
                        inSpace(plain, "a".repeat(257), 1, 1),
                        inSpace(plain, "a/", -1, 1))) {
            assertThatThrownBy(() -> put(invalid, "a/k/a", ""))
                    .hasMessage("INVALID_ARGUMENT: etcdserver: invalid key space");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {7, 8})
    void onlyPutsThatRunCountAsRewritesAndOneThatKeepsItsValueToo(int format) throws Exception {
        start("--max-storage-format=" + format, "--quota-backend-bytes=" + (32 << 20));
        Channel space = inSpace(plain, "a/", 9, 0);
        var keys = KVGrpc.newBlockingStub(space);
        PutRequest large = putRequest("a/k/a", "x".repeat(1 << 20));
        var untaken =
                TxnRequest.newBuilder()
                        .addFailure(RequestOp.newBuilder().setRequestPut(large))
                        .build();
        for (int i = 0; i < 12; i++) {
            var _ = keys.txn(untaken);
        }
        var _ = keys.put(large);

        var keep = PutRequest.newBuilder().setKey(large.getKey()).setIgnoreValue(true).build();
        assertThatThrownBy(() ->
                        IntStream.range(0, 20).forEach(_ -> assertThat(keys.put(keep)).isNotNull()))
                .hasMessageStartingWith("RESOURCE_EXHAUSTED: etcdserver: too many bytes written");

        put(inSpace(plain, "b/", 9, 0), "b/k/a", "");
        var _ = KVGrpc.newBlockingStub(plain).put(large);
        assertThat(
                        keys.deleteRange(
                                        DeleteRangeRequest.newBuilder()
                                                .setKey(large.getKey())
                                                .build())
                                .getDeleted())
                .isOne();
    }

    @Test
    void spacesThatRewriteLargeValuesLeaveRoomForObjectsAndForSmallWrites() throws Exception {
        start("--quota-backend-bytes=" + (32 << 20));
        var random = new Random(1);
        byte[] value = new byte[400_000];
        for (int team = 0; team < 8; team++) {
            Channel space = inSpace(plain, team + "/", 1, 0);
            var put = PutRequest.newBuilder().setKey(text(team + "/k/a"));
            assertThatThrownBy(
                            () -> {
                                for (int i = 0; i < 100; i++) {
                                    random.nextBytes(value);
                                    var _ =
                                            KVGrpc.newBlockingStub(space)
                                                    .put(
                                                            put.setValue(ByteString.copyFrom(value))
                                                                    .build());
                                }
                            })
                    .hasMessageContaining("too many bytes written");
        }

        put(plain, "object", "x".repeat(100_000));
        put(inSpace(plain, "a/", 1, 0), "a/k/small", "x");
    }

    @Test
    void aStandbyCountsItsCopyAndPassesTheLimitsToItsSource() throws Exception {
        start();
        put(plain, "a/k/a", "1");
        try (var standby =
                RunningStore.start(
                        directory.resolve("standby"),
                        "http",
                        "--follow=127.0.0.1:" + store.clientPort,
                        "--follow-forward-writes")) {
            Channel space = inSpace(standby.connect(), "a/", 1, 1);
            assertEventually(() ->
                    assertThatCode(() -> put(space, "a/k/a", "12")).doesNotThrowAnyException());

            assertThatThrownBy(() -> put(space, "a/k/b", "")).hasMessageStartingWith(EXCEEDED);
            assertThat(SpacesGrpc.newBlockingStub(space).grant(grant(1).build()).getID()).isOne();
            assertThat(usage(space).getUsed())
                    .isEqualTo(Amounts.newBuilder().setKeys(1).setBytes(3).setLeases(1).build());
        }
    }

    @Test
    void aSpaceThatReadsNoResponsesLeavesMemoryToAnother() throws Exception {
        start();
        IntStream.range(0, 6).forEach(i -> put(plain, "a/k/" + i, "x".repeat(1 << 20)));
        Channel gateway = store.inProcessChannel("gateway");

        assertThat(
                        IntStream.range(0, 1000)
                                .allMatch(_ -> beginsStream(inSpace(gateway, "a/", 0, 0))))
                .isFalse();

        assertThat(beginsStream(inSpace(gateway, "b/", 0, 0))).isTrue();
        // A range waits for its turn instead.
        var all = RangeRequest.newBuilder().setKey(text("a/")).setRangeEnd(text("a0")).build();
        RangeResponse whole = KVGrpc.newBlockingStub(inSpace(gateway, "a/", 0, 0)).range(all);
        assertThat(whole.getKvsCount()).isEqualTo(6);
    }

    /// Reads one message of a longer stream, which keeps its memory.
    private static boolean beginsStream(Channel channel) {
        var begun = new CompletableFuture<Boolean>();
        var call = channel.newCall(KVGrpc.getRangeStreamMethod(), CallOptions.DEFAULT);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(RangeStreamResponse message) {
                        begun.complete(true);
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        begun.complete(false);
                    }
                },
                new Metadata());
        call.request(1);
        call.sendMessage(
                RangeRequest.newBuilder().setKey(text("a/")).setRangeEnd(text("a0")).build());
        call.halfClose();
        return begun.join();
    }

    private static RecordedGrant.Builder grant(long id) {
        return RecordedGrant.newBuilder().setId(id).setTtl(600).setKey(text("a/l/" + id));
    }

    private static void put(Channel channel, String key, String value) {
        var _ = KVGrpc.newBlockingStub(channel).put(putRequest(key, value));
    }

    private static SpaceUsage usage(Channel channel) {
        return SpacesGrpc.newBlockingStub(channel)
                .usage(Space.newBuilder().setPrefix(text("a/")).build());
    }

    private static ByteString text(String text) {
        return ByteString.copyFromUtf8(text);
    }
}
