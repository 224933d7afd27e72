package io.leme.store.conformance.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Empty;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.grpc.Status;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import io.grpc.reflection.v1.ServerReflectionRequest;
import io.grpc.reflection.v1.ServerReflectionResponse;
import io.leme.fixtures.Eventually;
import io.leme.store.conformance.process.Cluster;
import io.leme.store.conformance.process.ClusterPlan;
import io.leme.store.conformance.process.Member;
import io.leme.store.conformance.process.Program;
import io.leme.wire.election.CampaignRequest;
import io.leme.wire.election.LeaderKey;
import io.leme.wire.election.LeaderRequest;
import io.leme.wire.election.ProclaimRequest;
import io.leme.wire.history.ChangesRequest;
import io.leme.wire.history.KeyRange;
import io.leme.wire.lock.LockRequest;
import io.leme.wire.rpc.CompactionRequest;
import io.leme.wire.rpc.DeleteRangeRequest;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.LeaseGrantRequest;
import io.leme.wire.rpc.LeaseGrpc;
import io.leme.wire.rpc.LeaseKeepAliveRequest;
import io.leme.wire.rpc.LeaseRevokeRequest;
import io.leme.wire.rpc.LeaseTimeToLiveRequest;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.WatchCreateRequest;
import io.leme.wire.rpc.WatchRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// No call ends a member with the heap of a 512 MB container. Each method that the member offers is
/// called by many clients at once, which read nothing, on large values and on many keys.
@Tag("process")
class SmallHeapTest {
    private static final List<String> MEMORY = List.of("-Xmx176m", "-XX:MaxDirectMemorySize=58m");
    private static final int CONNECTIONS = 20;
    private static final int CALLS_PER_CONNECTION = 4;
    private static final int LARGE_KEYS = 100;
    private static final int SMALL_KEYS = 128_000;
    private static final int LEASES = 20_000;
    private static final long LEASE = 7;
    static final ByteString LARGE = ByteString.copyFrom(new byte[1_000_000]);

    /// Services, and those of their methods whose memory depends on neither keys nor values. They
    /// get an empty request.
    private static final String CONSTANT =
            """
            Auth AuthEnable AuthDisable AuthStatus Authenticate
            Auth UserAdd UserGet UserList UserDelete UserChangePassword UserGrantRole UserRevokeRole
            Auth RoleAdd RoleGet RoleList RoleDelete RoleGrantPermission RoleRevokePermission
            Cluster MemberAdd MemberRemove MemberUpdate MemberList MemberPromote
            Lease LeaseGrant LeaseKeepAlive
            Maintenance Alarm Status MoveLeader Downgrade
            Follow Status Promote
            History Locate
            Top Top
            Election Resign
            Lock Unlock
            Health Check Watch
            ServerReflection ServerReflectionInfo
            """;

    @Test
    void theMemberSurvivesEveryMethodAndStartsAgain() throws Exception {
        try (var places = Cluster.prepare(ClusterPlan.of(Program.LEME, 1), "small-heap")) {
            Member member = start(places);
            Set<String> methods = methodsOf(member);
            Map<String, List<Message>> loads = loads();
            assertThat(methods)
                    .as("every method has a load")
                    .allMatch(method -> loads.containsKey(nameOf(method)));
            fill(member);

            for (Map.Entry<String, List<Message>> load : loads.entrySet()) {
                List<String> named =
                        methods.stream()
                                .filter(each -> nameOf(each).equals(load.getKey()))
                                .toList();
                assertThat(named).as(load.getKey()).isNotEmpty();
                for (Message request : load.getValue()) {
                    run(member, named, request);
                    assertThat(member.isAlive())
                            .as("after %s: %s", named, member.logTail())
                            .isTrue();
                    member.client()
                            .call(KVGrpc.getPutMethod(), put("visit", text(""), 0).build())
                            .orFail();
                }
            }

            member.kill();
            member.start();
            member.awaitReady();
            var count = range("a", "t").toBuilder().setCountOnly(true).build();
            assertThat(member.client().call(KVGrpc.getRangeMethod(), count).orFail().getCount())
                    .isZero();
        }
    }

    @Test
    void aLeaseAboveTheLimitOfOneCommandExpiresInOneRevision() {
        try (var places = Cluster.prepare(ClusterPlan.of(Program.LEME, 1), "large-lease")) {
            Member member = start(places);
            var lease = LeaseGrantRequest.newBuilder().setID(LEASE).setTTL(5).build();
            var renewal = LeaseKeepAliveRequest.newBuilder().setID(LEASE).build();
            member.client().call(LeaseGrpc.getLeaseGrantMethod(), lease).orFail();
            long filled = 0;
            for (int i = 0; i < 140; i++) {
                member.client().call(LeaseGrpc.getLeaseKeepAliveMethod(), renewal).orFail();
                filled =
                        member.client()
                                .call(
                                        KVGrpc.getPutMethod(),
                                        put("large/" + i, LARGE, LEASE).build())
                                .orFail()
                                .getHeader()
                                .getRevision();
            }

            var count = range("a", "t").toBuilder().setCountOnly(true).build();
            Supplier<RangeResponse> read =
                    () -> member.client().call(KVGrpc.getRangeMethod(), count).orFail();
            Eventually.poll(
                    Duration.ofMinutes(1),
                    () -> "the lease expires",
                    () -> Optional.of(read.get()).filter(found -> found.getCount() == 0));
            assertThat(read.get().getHeader().getRevision()).isEqualTo(filled + 1);
        }
    }

    static Member start(Cluster places) {
        Member member = places.member(0);
        member.addJavaOptions(MEMORY);
        member.start();
        member.awaitReady();
        return member;
    }

    /// In the order of their runs, so those that delete come last.
    private static Map<String, List<Message>> loads() {
        Map<String, List<Message>> loads = new LinkedHashMap<>();
        for (String line : CONSTANT.split("\n")) {
            addEmpty(loads, line);
        }
        List<RangeRequest> ranges = List.of(range("large/", "large0"), range("small/", "small0"));
        loads.put("KV/Range", List.copyOf(ranges));
        loads.put("KV/RangeStream", List.copyOf(ranges));
        var changes =
                ChangesRequest.newBuilder()
                        .addRanges(KeyRange.newBuilder().setKey(text("a")).setRangeEnd(text("t")))
                        .setPrevKv(true)
                        .setMaxBytes(Long.MAX_VALUE);
        loads.put("History/Changes", List.of(changes.build()));
        loads.put(
                "Lease/LeaseTimeToLive",
                List.of(LeaseTimeToLiveRequest.newBuilder().setID(LEASE).setKeys(true).build()));
        addRecipes(loads);
        loads.put("KV/Put", List.of(put("large/0", LARGE, 0).setPrevKv(true).build()));
        var write = RequestOp.newBuilder().setRequestPut(put("other", LARGE, 0));
        var read =
                TxnRequest.newBuilder()
                        .addSuccess(RequestOp.newBuilder().setRequestRange(ranges.getFirst()));
        loads.put("KV/Txn", List.of(read.build(), read.addSuccess(write).build()));
        addEmpty(loads, "Lease LeaseLeases");
        addEmpty(loads, "Maintenance Hash HashKV Snapshot Defragment");
        addDeletions(loads);
        return loads;
    }

    private static void addRecipes(Map<String, List<Message>> loads) {
        loads.put(
                "Election/Leader",
                List.of(LeaderRequest.newBuilder().setName(text("large")).build()));
        loads.put(
                "Election/Observe",
                List.of(LeaderRequest.newBuilder().setName(text("large")).build()));
        loads.put(
                "Lock/Lock",
                List.of(LockRequest.newBuilder().setName(text("large")).setLease(LEASE).build()));
        loads.put(
                "Election/Campaign",
                List.of(
                        CampaignRequest.newBuilder()
                                .setName(text("large"))
                                .setLease(LEASE)
                                .setValue(LARGE)
                                .build()));
        var oldest = LeaderKey.newBuilder().setKey(text("large/0")).setRev(2).setLease(LEASE);
        loads.put(
                "Election/Proclaim",
                List.of(ProclaimRequest.newBuilder().setLeader(oldest).setValue(LARGE).build()));
    }

    private static void addEmpty(Map<String, List<Message>> loads, String serviceAndMethods) {
        String[] names = serviceAndMethods.split(" ");
        for (int i = 1; i < names.length; i++) {
            loads.put(names[0] + "/" + names[i], List.of(Empty.getDefaultInstance()));
        }
    }

    private static void addDeletions(Map<String, List<Message>> loads) {
        loads.put(
                "Lease/LeaseRevoke", List.of(LeaseRevokeRequest.newBuilder().setID(LEASE).build()));
        var delete =
                DeleteRangeRequest.newBuilder()
                        .setKey(text("a"))
                        .setRangeEnd(text("t"))
                        .setPrevKv(true);
        loads.put("KV/DeleteRange", List.of(delete.build()));
        var watch =
                WatchCreateRequest.newBuilder()
                        .setKey(text("a"))
                        .setRangeEnd(text("t"))
                        .setPrevKv(true);
        loads.put(
                "Watch/Watch",
                Stream.of(1, LARGE_KEYS + SMALL_KEYS / 128)
                        .<Message>map(from ->
                                WatchRequest.newBuilder()
                                        .setCreateRequest(watch.setStartRevision(from))
                                        .build())
                        .toList());
        loads.put(
                "KV/Compact",
                List.of(CompactionRequest.newBuilder().setRevision(LARGE_KEYS).build()));
    }

    private static void run(Member member, List<String> methods, Message request)
            throws InterruptedException {
        List<RawCalls> clients = new ArrayList<>();
        List<CompletableFuture<Status>> calls = new ArrayList<>();
        byte[] bytes = request.toByteArray();

        try {
            for (int i = 0; i < CONNECTIONS; i++) {
                clients.add(new RawCalls(member.address()));
                for (int call = 0; call < CALLS_PER_CONNECTION; call++) {
                    methods.forEach(method -> calls.add(clients.getLast().stall(method, bytes)));
                }
            }
            assertThat(calls.stream().map(call -> call.join().getCode()))
                    .as("%s", methods)
                    .doesNotContain(Status.Code.UNIMPLEMENTED, Status.Code.UNAVAILABLE);
        } finally {
            for (RawCalls client : clients) {
                client.close();
            }
        }
    }

    private static void fill(Member member) throws InterruptedException {
        try (var calls = new RawCalls(member.address())) {
            byte[] grant = LeaseGrantRequest.newBuilder().setTTL(3600).build().toByteArray();
            for (int i = 0; i < LEASES; i++) {
                var _ = calls.call(RawCalls.raw(LeaseGrpc.getLeaseGrantMethod()), List.of(grant));
            }
        }
        var lease = LeaseGrantRequest.newBuilder().setID(LEASE).setTTL(3600).build();
        member.client().call(LeaseGrpc.getLeaseGrantMethod(), lease).orFail();
        for (int i = 0; i < LARGE_KEYS; i++) {
            member.client()
                    .call(KVGrpc.getPutMethod(), put("large/" + i, LARGE, 0).build())
                    .orFail();
        }
        var txn = TxnRequest.newBuilder();
        for (int i = 0; i < SMALL_KEYS; i++) {
            txn.addSuccessBuilder().setRequestPut(put("small/" + i, text("v"), LEASE));
            if (txn.getSuccessCount() == 128) {
                member.client().call(KVGrpc.getTxnMethod(), txn.build()).orFail();
                txn.clear();
            }
        }
    }

    private static Set<String> methodsOf(Member member) throws InvalidProtocolBufferException {
        Set<String> methods = new TreeSet<>();
        var all = reflect(member, ServerReflectionRequest.newBuilder().setListServices(""));
        for (var service : all.getListServicesResponse().getServiceList()) {
            var files =
                    reflect(
                            member,
                            ServerReflectionRequest.newBuilder()
                                    .setFileContainingSymbol(service.getName()));
            FileDescriptorProto.parseFrom(
                            files.getFileDescriptorResponse().getFileDescriptorProto(0))
                    .getServiceList()
                    .stream()
                    .filter(each -> service.getName().endsWith("." + each.getName()))
                    .flatMap(each -> each.getMethodList().stream())
                    .forEach(method -> methods.add(service.getName() + "/" + method.getName()));
        }
        return methods;
    }

    private static ServerReflectionResponse reflect(
            Member member, ServerReflectionRequest.Builder request) {
        return member.client()
                .call(ServerReflectionGrpc.getServerReflectionInfoMethod(), request.build())
                .orFail();
    }

    private static String nameOf(String method) {
        return method.substring(method.lastIndexOf('.') + 1);
    }

    static RangeRequest range(String from, String until) {
        return RangeRequest.newBuilder().setKey(text(from)).setRangeEnd(text(until)).build();
    }

    static PutRequest.Builder put(String key, ByteString value, long lease) {
        return PutRequest.newBuilder().setKey(text(key)).setValue(value).setLease(lease);
    }

    static ByteString text(String text) {
        return ByteString.copyFromUtf8(text);
    }
}
