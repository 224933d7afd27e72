package io.leme.store.conformance.jetcd;

import static io.leme.store.conformance.jetcd.Endpoints.bytes;
import static io.leme.store.conformance.jetcd.Endpoints.join;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.etcd.jetcd.Client;
import io.etcd.jetcd.Maintenance;
import io.etcd.jetcd.maintenance.AlarmType;
import io.leme.fixtures.Eventually;
import io.leme.store.conformance.process.Cluster;
import io.leme.store.conformance.process.ClusterPlan;
import io.leme.store.conformance.process.Member;
import io.leme.store.conformance.process.Program;
import io.leme.wire.rpc.AlarmRequest;
import io.leme.wire.rpc.AlarmRequest.AlarmAction;
import io.leme.wire.rpc.MaintenanceGrpc;
import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

@Tag("process")
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class JetcdMaintenanceTest {
    private static final int DIGEST = 32;

    private Cluster cluster;
    private Client client;
    private Maintenance maintenance;

    @BeforeAll
    void start() {
        cluster =
                Cluster.start(
                        ClusterPlan.of(Program.subject(), 3)
                                .withFlags(
                                        "--auto-compaction-mode=periodic",
                                        "--auto-compaction-retention=1s"),
                        "jetcd-maintenance");
        client = Client.builder().endpoints(Endpoints.of(cluster)).build();
        maintenance = client.getMaintenanceClient();
    }

    @AfterAll
    void stop() {
        client.close();
        cluster.close();
    }

    @Test
    void aSnapshotIsADatabaseWithItsDigestBehindIt() throws Exception {
        put("snapshot", "x".repeat(100_000));
        var target = new ByteArrayOutputStream();

        maintenance.snapshot(target).get(2, TimeUnit.MINUTES);

        byte[] all = target.toByteArray();
        assertThat(all.length % 512).isEqualTo(DIGEST);
        byte[] database = Arrays.copyOf(all, all.length - DIGEST);
        assertThat(Arrays.copyOfRange(all, database.length, all.length))
                .isEqualTo(MessageDigest.getInstance("SHA-256").digest(database));
        assertThat(HexFormat.of().formatHex(database, 16, 20))
                .as("bbolt's magic")
                .isEqualTo("edda0ced");
    }

    @Test
    void theLeaderHandsOverWhenAskedAndNobodyElseCan() {
        Eventually.eventually(
                "a follower refuses",
                () -> {
                    Member leader = cluster.awaitLeader();
                    long term = term(leader);
                    Member follower = cluster.others(leader).getFirst();
                    boolean refused = !movesLeader(follower, follower);
                    assertThat(refused || term(follower) > term)
                            .as("refused, or elected meanwhile")
                            .isTrue();
                    return refused;
                });
        Eventually.eventually(
                "the leader is asked",
                () -> {
                    Member leader = cluster.awaitLeader();
                    long term = term(leader);
                    Member next = cluster.others(leader).getFirst();
                    if (!movesLeader(leader, next)) {
                        return false;
                    }
                    Eventually.eventually(
                            "the other leads, or a further election has followed",
                            () -> next.leads() || term(next) > term + 1);
                    return true;
                });
    }

    /// False if the member says that it does not lead.
    private static boolean movesLeader(Member asked, Member next) {
        long id = next.status().orFail().getHeader().getMemberId();
        try (Client own = client(asked)) {
            join(own.getMaintenanceClient().moveLeader(id));
            return true;
        } catch (CompletionException refused) {
            assertThat(refused).hasMessageContaining("etcdserver: not leader");
            return false;
        }
    }

    private static long term(Member member) {
        return member.status().orFail().getRaftTerm();
    }

    @Test
    void anAlarmIsSeenAndEnded() {
        Member member = cluster.member(0);
        long id = member.status().orFail().getHeader().getMemberId();
        var raise =
                AlarmRequest.newBuilder()
                        .setAction(AlarmAction.ACTIVATE)
                        .setMemberID(id)
                        .setAlarm(io.leme.wire.rpc.AlarmType.NOSPACE)
                        .build();
        member.client().settle(MaintenanceGrpc.getAlarmMethod(), raise).orFail();

        var raised = join(maintenance.listAlarms()).getAlarms();
        assertThat(raised)
                .singleElement()
                .satisfies(alarm -> {
                    assertThat(alarm.getMemberId()).isEqualTo(id);
                    assertThat(alarm.getAlarmType()).isEqualTo(AlarmType.NOSPACE);
                });
        assertThatThrownBy(() -> put("no", "space"))
                .hasMessageContaining("etcdserver: mvcc: database space exceeded");
        join(maintenance.alarmDisarm(raised.getFirst()));

        assertThat(join(maintenance.listAlarms()).getAlarms()).isEmpty();
        Eventually.eventually(
                "all members know that it ended",
                () ->
                        cluster.members().stream()
                                .allMatch(
                                        each -> each.status().orFail().getErrorsList().isEmpty()));
    }

    @Test
    void aMemberTellsItsStatus() {
        var status =
                Eventually.poll(
                        () -> "the leader names itself",
                        () ->
                                Endpoints.of(cluster).stream()
                                        .map(endpoint ->
                                                join(maintenance.statusMember(target(endpoint))))
                                        .filter(each ->
                                                each.getLeader() == each.getHeader().getMemberId())
                                        .findFirst());

        assertThat(status.getVersion()).matches("3\\.\\d+\\.\\d+");
        assertThat(status.getDbSizeInUse()).isBetween(0L, status.getDbSize());
        assertThat(status.getRaftAppliedIndex()).isBetween(1L, status.getRaftIndex());
        assertThat(status.getErrorList()).isEmpty();
        assertThat(status.isLearner()).isFalse();
    }

    @Test
    void membersHashAlike() {
        put("hash", "v");
        Eventually.eventually("all hash alike", () -> hashes().size() == 1);
        join(maintenance.defragmentMember(target(Endpoints.of(cluster).getFirst())));
    }

    @Test
    void historyGoesByItself() {
        put("history", "1");
        put("history", "2");
        Eventually.eventually(
                "it is compacted",
                () ->
                        join(maintenance.hashKV(target(Endpoints.of(cluster).getFirst()), 0))
                                        .getCompacted()
                                > 1);
    }

    private Set<String> hashes() {
        return Endpoints.of(cluster).stream()
                .map(endpoint -> join(maintenance.hashKV(target(endpoint), 0)))
                .map(answer -> answer.getHash() + " compacted at " + answer.getCompacted())
                .collect(toSet());
    }

    private void put(String key, String value) {
        join(client.getKVClient().put(bytes(key), bytes(value)));
    }

    private static Client client(Member member) {
        return Client.builder().endpoints("http://" + member.endpoint()).build();
    }

    private static String target(URI endpoint) {
        return endpoint.toString();
    }
}
