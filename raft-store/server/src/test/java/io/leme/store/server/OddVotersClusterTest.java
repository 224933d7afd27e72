package io.leme.store.server;

import static io.leme.fixtures.Eventually.assertEventually;
import static io.leme.fixtures.Eventually.eventually;
import static io.leme.store.server.InProcessMember.whenAvailable;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.leme.store.consensus.Lineage;
import io.leme.store.ratis.append.RatisLog;
import io.leme.store.ratis.checkpoint.RepairSource;
import io.leme.store.ratis.peer.PeerChannels;
import io.leme.store.ratis.peer.PeerTraffic;
import io.leme.store.ratis.peer.PeerUnreachableException;
import io.leme.store.ratis.transport.Inbox;
import io.leme.store.ratis.transport.PeerEventLoop;
import io.leme.testbed.cluster.ServerPorts;
import io.leme.wire.rpc.LeaseGrantRequest;
import io.leme.wire.rpc.LeaseGrpc;
import io.leme.wire.rpc.LeaseTimeToLiveRequest;
import io.leme.wire.rpc.MaintenanceGrpc;
import io.leme.wire.rpc.Member;
import io.leme.wire.rpc.MemberAddRequest;
import io.leme.wire.rpc.MemberPromoteRequest;
import io.leme.wire.rpc.MemberRemoveRequest;
import io.leme.wire.rpc.MoveLeaderRequest;
import io.leme.wire.rpc.StatusRequest;
import io.leme.wire.rpc.WatchCreateRequest;
import io.leme.wire.rpc.WatchGrpc;
import io.leme.wire.rpc.WatchRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Whole members with `--odd-voters`.
@Tag("cluster")
class OddVotersClusterTest {
    private static final String ODD = "--odd-voters";
    private static final String EXISTING = "--initial-cluster-state=existing";

    private final List<InProcessMember> all = new ArrayList<>();

    @TempDir Path directory;

    @AfterEach
    void stop() {
        all.parallelStream().forEach(InProcessMember::close);
    }

    @Test
    void aSecondMemberServesWithoutAVoteAndGetsItWhenTheFirstIsRemoved() throws Exception {
        try (var unreachable = new InProcessMember(directory.resolve("0"), "a", 0)) {
            unreachable.start().awaitReady();
        }
        InProcessMember a = founder();
        assertThat(a.members().getFirst().getPeerURLsList()).containsExactly(a.peerUrl);
        assertThat(add(a, member("never")).getIsLearner()).isTrue();
        assertThatThrownBy(() -> removeOnce(a, id(a))).hasMessageContaining("unhealthy");

        InProcessMember b = join(a, member("b"));
        assertThat(voters(b)).containsExactly("a");
        servesClients(b);
        var status =
                MaintenanceGrpc.newBlockingStub(b.channel())
                        .status(StatusRequest.getDefaultInstance());
        assertThat(status.getIsLearner()).isTrue();
        var move = MoveLeaderRequest.newBuilder().setTargetID(id(b)).build();
        assertThatThrownBy(() -> MaintenanceGrpc.newBlockingStub(a.channel()).moveLeader(move))
                .hasMessageContaining("bad leader transferee");

        removeItself(a);

        b.put("without a");
        assertThat(voters(b)).containsExactly("b");
        InProcessMember c = join(b, member("c"));
        removeItself(c);
        refusesCallsOf(c, b);
    }

    @Test
    void twoJoinAtOnceAndTheFounderIsReplacedUnderItsNameAndUrl() throws Exception {
        InProcessMember a = founder();
        InProcessMember b = member("b");
        InProcessMember c = member("c");
        remove(a, add(a, b).getID());
        var _ = add(a, b);
        var _ = add(a, c);
        start(b, a);
        start(c, a);
        eventually(() -> voters(b).size() == 3 && voters(c).size() == 3);
        b.put("before");
        long founder = id(a);
        long third = id(c);

        a.stop();
        b.put("without a");
        assertThatThrownBy(() -> removeOnce(b, third)).hasMessageContaining("unhealthy");
        remove(b, founder);
        assertThat(voters(b)).hasSize(1);

        InProcessMember again = join(c, member("a", a.peerPort));
        eventually(() -> voters(again).size() == 3);
        b.stop();
        assertThat(again.all().getCount()).isEqualTo(2);
    }

    @Test
    void aLearnerFindsMembersThatHaveReplacedAllItKnewAndOutlivesThem() throws Exception {
        InProcessMember a = founder();
        InProcessMember b = join(a, member("b"));
        b.stop();
        InProcessMember c = member("c");
        var asLearner = MemberAddRequest.newBuilder().addPeerURLs(c.peerUrl).setIsLearner(true);
        long learner = a.cluster().memberAdd(asLearner.build()).getMember().getID();
        start(c, a);
        c.awaitReady();
        assertThatThrownBy(() -> c.put("refused")).hasMessageContaining("learner");
        // Or else the stopped member may still count as a second spare.
        a.stop();
        a.start(ODD).awaitReady();
        var promotion = MemberPromoteRequest.newBuilder().setID(learner).build();
        assertEventually(() -> assertThat(a.cluster().memberPromote(promotion)).isNotNull());
        removeItself(a);

        start(b, a);
        b.awaitReady();
        b.put("before");
        assertThat(voters(b)).containsExactly("c");

        c.stop();
        b.stop();
        b.start(ODD, EXISTING, initialCluster(b, a), "--force-new-cluster").awaitReady();
        InProcessMember again = join(b, member("c", c.peerPort));
        var _ = join(again, member("d"));
        eventually(() -> voters(again).size() == 3);
        assertThat(again.all().getCount()).isEqualTo(1);
    }

    private static void servesClients(InProcessMember member) throws Exception {
        var watch =
                WatchGrpc.newBlockingV2Stub(member.channel())
                        .withDeadlineAfter(2, TimeUnit.MINUTES)
                        .watch();
        var create = WatchCreateRequest.newBuilder().setKey(ByteString.copyFromUtf8("key"));
        var _ = watch.write(WatchRequest.newBuilder().setCreateRequest(create).build());
        assertThat(watch.read().getCreated()).isTrue();
        member.put("key");
        assertThat(watch.read().getEventsList()).isNotEmpty();
        watch.cancel("done", null);

        var leases = LeaseGrpc.newBlockingStub(member.channel());
        var grant = LeaseGrantRequest.newBuilder().setTTL(1_000).build();
        long lease = whenAvailable(() -> leases.leaseGrant(grant)).getID();
        var question = LeaseTimeToLiveRequest.newBuilder().setID(lease).build();
        assertThat(whenAvailable(() -> leases.leaseTimeToLive(question)).getTTL()).isPositive();
    }

    /// Calls as the stopped member would after a start with its old data.
    private void refusesCallsOf(InProcessMember removed, InProcessMember leader) throws Exception {
        var settings =
                ClusterBootstrap.resolve(
                        removed.settings(EXISTING, initialCluster(removed, leader)));
        try (var loop = new PeerEventLoop(Duration.ofMinutes(1));
                var channels =
                        new PeerChannels(
                                RatisSettingsFactory.of(settings, directory),
                                loop,
                                new PeerTraffic(),
                                () -> Lineage.NONE)) {
            for (byte kind : new byte[] {RatisLog.FORWARD, RepairSource.KIND}) {
                var call = channels.call(id(leader), kind, new byte[0], Duration.ofMinutes(1));
                assertThatThrownBy(call::join).hasCauseInstanceOf(PeerUnreachableException.class);
            }
            var frames = new Inbox();
            var _ = channels.checkpoint(id(leader), new byte[0], frames);
            assertThat(frames.awaitEnd()).contains("permanently removed");
        }
        start(removed, leader);
        removed.awaitRemoval();
    }

    private InProcessMember founder() throws Exception {
        InProcessMember founder = member("a").start(ODD);
        founder.awaitReady();
        return founder;
    }

    private InProcessMember member(String name) {
        return member(name, ServerPorts.next());
    }

    private InProcessMember member(String name, int peerPort) {
        all.add(new InProcessMember(directory.resolve("" + all.size()), name, peerPort));
        return all.getLast();
    }

    private static InProcessMember join(InProcessMember through, InProcessMember newcomer)
            throws Exception {
        var _ = add(through, newcomer);
        start(newcomer, through);
        newcomer.awaitReady();
        return newcomer;
    }

    private static Member add(InProcessMember through, InProcessMember newcomer) {
        var request = MemberAddRequest.newBuilder().addPeerURLs(newcomer.peerUrl).build();
        return whenAvailable(() -> through.cluster().memberAdd(request)).getMember();
    }

    private static void start(InProcessMember newcomer, InProcessMember known) throws Exception {
        newcomer.start(ODD, EXISTING, initialCluster(newcomer, known));
    }

    private static String initialCluster(InProcessMember self, InProcessMember known) {
        return "--initial-cluster=gone=http://127.0.0.1:%d,any=%s,%s=%s"
                .formatted(ServerPorts.next(), known.peerUrl, self.name, self.peerUrl);
    }

    private static void removeItself(InProcessMember member) throws Exception {
        remove(member, id(member));
        member.awaitRemoval();
    }

    private static void remove(InProcessMember through, long id) {
        try {
            var _ = whenAvailable(() -> removeOnce(through, id));
        } catch (StatusRuntimeException repeated) {
            assertThat(repeated.getStatus().getCode()).isEqualTo(Status.Code.NOT_FOUND);
        }
    }

    private static List<Member> removeOnce(InProcessMember through, long id) {
        return through.cluster()
                .memberRemove(MemberRemoveRequest.newBuilder().setID(id).build())
                .getMembersList();
    }

    private static long id(InProcessMember member) {
        return member.all().getHeader().getMemberId();
    }

    private static List<String> voters(InProcessMember asked) {
        return asked.members().stream()
                .filter(member -> !member.getIsLearner())
                .map(Member::getName)
                .toList();
    }
}
