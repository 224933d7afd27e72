package io.leme.store.conformance.follow;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Status;
import io.leme.store.conformance.process.WireClient;
import io.leme.testbed.cluster.ServerPorts;
import io.leme.wire.follow.FollowGrpc;
import io.leme.wire.follow.PromoteRequest;
import io.leme.wire.rpc.AlarmRequest;
import io.leme.wire.rpc.AlarmType;
import io.leme.wire.rpc.AuthEnableRequest;
import io.leme.wire.rpc.AuthGrpc;
import io.leme.wire.rpc.AuthRoleAddRequest;
import io.leme.wire.rpc.AuthRoleGrantPermissionRequest;
import io.leme.wire.rpc.AuthUserAddRequest;
import io.leme.wire.rpc.AuthUserChangePasswordRequest;
import io.leme.wire.rpc.AuthUserGrantRoleRequest;
import io.leme.wire.rpc.AuthUserRevokeRoleRequest;
import io.leme.wire.rpc.AuthenticateRequest;
import io.leme.wire.rpc.DeleteRangeRequest;
import io.leme.wire.rpc.HashKVResponse;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.LeaseGrpc;
import io.leme.wire.rpc.LeaseRevokeRequest;
import io.leme.wire.rpc.LeaseTimeToLiveRequest;
import io.leme.wire.rpc.MaintenanceGrpc;
import io.leme.wire.rpc.StatusResponse;
import io.leme.wire.rpc.TxnRequest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("server")
class FollowingTest extends TwoSites {
    @Test
    void aFollowerHasTheHistoryOfItsSourceAndRefusesWrites() throws Exception {
        source.put("a", "1");
        long compacted = source.put("a", "2".repeat(5000));
        long lease = source.grant(600);
        source.tryPut("leased", "", lease).orFail();
        source.compact(compacted);
        follow();
        long last = source.put("a", "3");

        assertThat(follower.keys()).hasSize(2).isEqualTo(source.keys());
        assertThat(follower.range(compacted, true).orFail().getKvsList())
                .isEqualTo(source.range(compacted, true).orFail().getKvsList());
        assertThat(follower.tryPut("a", "4", 0).failedWith("read-only follower")).isTrue();
        assertThat(follower.renew(lease).failedWith("read-only follower")).isTrue();

        source.compact(last);
        eventually(() -> follower.range(last - 1, true).failedWith("compacted"));
        assertThat(follower.range(last, true).isAnswered()).isTrue();
    }

    @Test
    void ownRetentionOutlastsCompactionsAndRestartsButNotAMissedCompaction() throws Exception {
        String retention = "--auto-compaction-retention=24h";
        long first = source.put("a", "1");
        follow(retention);
        long second = source.put("a", "2");
        awaitEqualKeys();
        source.compact(second);
        follower.close();
        source.put("a", "3");

        follow(retention);
        awaitEqualKeys();
        assertThat(follower.range(first, true).isAnswered()).isTrue();

        follower.close();
        source.put("b", "1");
        source.compact(source.put("b", "2"));
        follow(retention);
        awaitEqualKeys();
        assertThat(follower.range(first, true).failedWith("compacted")).isTrue();
    }

    @Test
    void aRestoredSourceThatHasPassedTheFollowerIsCopiedOnlyOnCommand() throws Exception {
        source.put("past", "old");
        source.put("same", "0");
        try (var other = new Site(folder.resolve("other"), System.getProperty(Site.ETCD, ""))) {
            // The same peer URL gives the same cluster id.
            other.start(
                            "--initial-advertise-peer-urls=" + source.peerUrl,
                            "--initial-cluster=default=" + source.peerUrl)
                    .put("past", "new");
            IntStream.range(0, 10).forEach(i -> other.put("same", "" + i));
        }
        follow();
        var watch = follower.watch();

        var copy = follower.keys();
        assertThatThrownBy(follower::acceptSource).hasMessageContaining("has not diverged");
        source.start("--data-dir=" + folder.resolve("other"));
        eventually(() -> follower.status().getDiverged());
        assertThat(follower.copy()).isEqualTo(copy);
        follower.acceptSource();

        awaitEqualKeys();
        eventually(() -> watch.received().getLast().getCompactRevision() > 0);
        assertThat(follower.alarms()).isEmpty();
    }

    @Test
    void theFlagAcceptsAnySourceButAnEmptyOne() throws Exception {
        IntStream.range(0, 5).forEach(i -> source.put("old", "" + i));
        follow("--follow-accept-any-source");

        source.start("--data-dir=" + folder.resolve("empty"));

        eventually(() -> follower.status().getDiverged());
        assertThat(follower.range(0, true).orFail().getCount()).isOne();
        assertThat(follower.range(0, false).failedWith("cannot reach its source")).isTrue();

        source.put("new", "1");
        awaitEqualKeys();
        var watch = follower.watch();
        source.put("new", "2");
        eventually(() -> watch.received().getLast().getEventsCount() == 1);
    }

    @Test
    void aRevisionOfManyPartsReachesWatchersWhole() throws Exception {
        follow();
        for (int batch = 0; batch < 50; batch++) {
            var txn = TxnRequest.newBuilder();
            for (int i = 0; i < 100; i++) {
                txn.addSuccessBuilder().getRequestPutBuilder().setKey(Site.bytes(batch + "/" + i));
            }
            source.call(KVGrpc.getTxnMethod(), txn.build()).orFail();
        }
        awaitEqualKeys();
        var watch = follower.watch();

        source.call(
                        KVGrpc.getDeleteRangeMethod(),
                        DeleteRangeRequest.newBuilder()
                                .setKey(Site.ALL)
                                .setRangeEnd(Site.ALL)
                                .build())
                .orFail();

        assertThat(follower.keys()).isEmpty();
        eventually(() -> watch.received().getLast().getEventsCount() == 5000);
    }

    @Test
    void aDamagedValueRaisesAnAlarmAndDisarmingItKeepsTheCopy() throws Exception {
        try (var proxy = new SourceProxy(source)) {
            follow(proxy.flag(), "--follow-check-interval=100ms");
            proxy.responses.put("Watch", FollowingTest::damaged);
            source.put("a", "right");

            eventually(() -> !follower.alarms().isEmpty());
            assertThatThrownBy(() -> follower.promote(0)).hasMessageContaining("CORRUPT alarm");
            assertThat(source.alarms()).isEmpty();

            follower.alarm(
                    AlarmRequest.AlarmAction.DEACTIVATE,
                    follower.alarms().getFirst().getMemberID());
            follower.awaitProblem("the source has another revision");
            follower.acceptSource();
            awaitEqualKeys();
        }
    }

    @Test
    void aFollowerWithoutSpaceOnlyCompactsUntilItsAlarmIsDisarmed() throws Exception {
        source.put("a", "1");
        long copied = source.put("a", "2");
        follow();
        var alarm = AlarmRequest.newBuilder().setAlarm(AlarmType.NOSPACE).setMemberID(1);
        follower.call(
                        MaintenanceGrpc.getAlarmMethod(),
                        alarm.setAction(AlarmRequest.AlarmAction.ACTIVATE).build())
                .orFail();
        source.put("a", "3");
        source.compact(copied);

        eventually(() -> follower.range(copied - 1, true).failedWith("compacted"));
        assertThat(follower.status().getHeader().getRevision()).isEqualTo(copied);

        follower.call(
                        MaintenanceGrpc.getAlarmMethod(),
                        alarm.setAction(AlarmRequest.AlarmAction.DEACTIVATE).build())
                .orFail();
        awaitEqualKeys();
    }

    @Test
    void aWrongSourceOrDataDirectoryIsRefused() throws Exception {
        assertThatThrownBy(() -> follow("--follow=localhost:" + follower.port))
                .hasMessageContaining("cannot follow itself");
        assertThatThrownBy(() -> follow("--follow=127.0.0.1:" + ServerPorts.next()))
                .hasMessageContaining("cannot reach the source");
        try (var other = new Site(folder.resolve("other"), "").start()) {
            other.put("own", "1");
            assertThatThrownBy(() -> follow("--follow=" + source.url + "," + other.url))
                    .hasMessageContaining("different clusters");
            assertThat(follower.directory).doesNotExist();

            assertThatThrownBy(() -> other.start("--follow=" + source.url))
                    .hasMessageContaining("holds other data");
            assertThat(other.start().put("own", "2")).isEqualTo(3);

            source.put("a", "1");
            follow();
            assertThatThrownBy(() -> follow("--follow=" + other.url))
                    .hasMessageContaining("a copy of another cluster");
            assertThatThrownBy(follower::start)
                    .hasMessageContaining("start it with --follow=" + source.url);
            source.close();
            follow();
            assertThat(follower.range(0, true).orFail().getKvs(0).getKey())
                    .isEqualTo(Site.bytes("a"));
        }
    }

    @Test
    void aForwardedWriteHasOnlyTheCurrentRightsOfItsCaller() throws Exception {
        enableAuthentication();
        for (String user : List.of("", "root:wrong", "app:secret")) {
            assertThatThrownBy(() -> follow("--follow-user=" + user))
                    .hasMessageContaining("refuses the credentials");
        }
        assertThat(follower.directory).doesNotExist();
        follow(FORWARD, "--follow-user=root:secret");
        assertThat(follower.tryPut("mine", "", 0).failedWith("user name is empty")).isTrue();
        logIn(follower, "app", "secret");
        long lease = source.grant(600);
        source.tryPut("theirs", "", lease).orFail();

        assertThat(
                        List.of(
                                follower.call(
                                        LeaseGrpc.getLeaseRevokeMethod(),
                                        LeaseRevokeRequest.newBuilder().setID(lease).build()),
                                follower.call(
                                        LeaseGrpc.getLeaseTimeToLiveMethod(),
                                        LeaseTimeToLiveRequest.newBuilder()
                                                .setID(lease)
                                                .setKeys(true)
                                                .build()),
                                follower.call(
                                        FollowGrpc.getPromoteMethod(),
                                        PromoteRequest.getDefaultInstance()),
                                follower.renew(lease),
                                follower.tryPut("theirs", "", 0),
                                follower.tryPut("mine", "", lease),
                                follower.range(0, true)))
                .allMatch(answer -> answer.failedWith("permission denied"));
        follower.put("mine", "1");

        source.call(
                        AuthGrpc.getUserRevokeRoleMethod(),
                        AuthUserRevokeRoleRequest.newBuilder()
                                .setName("app")
                                .setRole("app")
                                .build())
                .orFail();
        assertThat(
                        WireClient.settled(() -> follower.tryPut("mine", "2", 0))
                                .failedWith("permission denied"))
                .isTrue();
        source.call(
                        AuthGrpc.getUserChangePasswordMethod(),
                        AuthUserChangePasswordRequest.newBuilder()
                                .setName("app")
                                .setPassword("new")
                                .build())
                .orFail();
        assertThat(
                        WireClient.settled(() -> follower.tryPut("mine", "2", 0))
                                .failedWith("invalid auth token"))
                .isTrue();
        logIn(follower, "app", "new");
    }

    @Test
    void etcd35IsRefusedBefore355AndThenPromotedWithAWarningAboutItsUsers() throws Exception {
        try (var proxy = new SourceProxy(source)) {
            List<String> calls = new CopyOnWriteArrayList<>();
            proxy.admission =
                    method -> {
                        calls.add(method);
                        return Status.OK;
                    };
            proxy.merge("Status", StatusResponse.newBuilder().setVersion("3.5.4").build());
            assertThatThrownBy(() -> follow(proxy.flag())).hasMessageContaining("only 3.5.5 to");
            assertThat(calls).containsOnly("Status");

            enableAuthentication();
            proxy.merge("Status", StatusResponse.newBuilder().setVersion("3.5.21").build());
            follow(proxy.flag(), "--follow-user=root:secret");
            logIn(follower, "root", "secret");

            assertThat(
                            follower.call(
                                            FollowGrpc.getPromoteMethod(),
                                            PromoteRequest.getDefaultInstance())
                                    .orFail()
                                    .getWarningsList())
                    .anyMatch(warning -> warning.contains("turn off authentication"));
        }
    }

    /// The user `app` may only use the key `mine`.
    private void enableAuthentication() {
        addUser("root");
        addUser("app");
        var grant = AuthRoleGrantPermissionRequest.newBuilder().setName("app");
        grant.getPermBuilder()
                .setKey(Site.bytes("mine"))
                .setPermType(io.leme.wire.auth.Permission.Type.READWRITE);
        source.call(AuthGrpc.getRoleGrantPermissionMethod(), grant.build()).orFail();
        source.call(AuthGrpc.getAuthEnableMethod(), AuthEnableRequest.getDefaultInstance())
                .orFail();
        logIn(source, "root", "secret");
    }

    /// With a role of the same name.
    private void addUser(String name) {
        source.call(
                        AuthGrpc.getUserAddMethod(),
                        AuthUserAddRequest.newBuilder().setName(name).setPassword("secret").build())
                .orFail();
        source.call(
                        AuthGrpc.getRoleAddMethod(),
                        AuthRoleAddRequest.newBuilder().setName(name).build())
                .orFail();
        source.call(
                        AuthGrpc.getUserGrantRoleMethod(),
                        AuthUserGrantRoleRequest.newBuilder().setUser(name).setRole(name).build())
                .orFail();
    }

    private static void logIn(Site site, String user, String password) {
        site.token =
                site.call(
                                AuthGrpc.getAuthenticateMethod(),
                                AuthenticateRequest.newBuilder()
                                        .setName(user)
                                        .setPassword(password)
                                        .build())
                        .orFail()
                        .getToken();
    }

    @Test
    void keysAreComparedInPagesWhereHashesCannotBe() throws Exception {
        IntStream.range(0, 100).forEach(i -> source.put("key" + i, "x".repeat(30_000)));
        source.compact(source.put("last", "right"));
        try (var proxy = new SourceProxy(source)) {
            // As from a source that has compacted less than the standby.
            proxy.responses.put(
                    "HashKV",
                    _ -> HashKVResponse.newBuilder().setCompactRevision(-1).build().toByteArray());
            follow(proxy.flag());
            assertThat(
                            follower.call(
                                            FollowGrpc.getPromoteMethod(),
                                            PromoteRequest.getDefaultInstance())
                                    .isAnswered())
                    .isTrue();

            // As from an etcd that has also hashed compacted rows.
            proxy.merge("HashKV", HashKVResponse.newBuilder().setHash(1).build());
            follower.call(FollowGrpc.getPromoteMethod(), PromoteRequest.getDefaultInstance())
                    .orFail();

            proxy.responses.put("Range", FollowingTest::damaged);
            assertThatThrownBy(() -> follower.promote(0))
                    .hasMessageMatching(".*(keys differ|CORRUPT alarm).*");
        }
    }

    private static byte[] damaged(byte[] response) {
        return new String(response, StandardCharsets.ISO_8859_1)
                .replace("right", "wrong")
                .getBytes(StandardCharsets.ISO_8859_1);
    }
}
