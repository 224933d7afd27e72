package io.leme.store.conformance.follow;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.conformance.process.WireClient;
import io.leme.testbed.cluster.CallOutcome;
import io.leme.wire.follow.FollowGrpc;
import io.leme.wire.follow.FollowStatus;
import io.leme.wire.follow.PromoteRequest;
import io.leme.wire.rpc.AuthEnableRequest;
import io.leme.wire.rpc.AuthGrpc;
import io.leme.wire.rpc.AuthRoleAddRequest;
import io.leme.wire.rpc.AuthUserAddRequest;
import io.leme.wire.rpc.AuthUserChangePasswordRequest;
import io.leme.wire.rpc.AuthUserGrantRoleRequest;
import io.leme.wire.rpc.AuthUserRevokeRoleRequest;
import io.leme.wire.rpc.AuthenticateRequest;
import io.leme.wire.rpc.AuthenticateResponse;
import io.leme.wire.rpc.PutResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("server")
class FollowerUsersTest extends TwoSites {
    @BeforeEach
    void enableAuthentication() {
        source.put("a", "secret");
        for (String name : List.of("root", "app")) {
            addUser(name);
            source.call(
                            AuthGrpc.getUserGrantRoleMethod(),
                            AuthUserGrantRoleRequest.newBuilder()
                                    .setUser(name)
                                    .setRole("root")
                                    .build())
                    .orFail();
        }
        source.call(AuthGrpc.getAuthEnableMethod(), AuthEnableRequest.getDefaultInstance())
                .orFail();
        logIn(source, "root", "old");
    }

    @Test
    void aViewWithoutUsersServesNoKeysOnAnOpenPort() throws Exception {
        follow("--follow-view", "--follow-user=root:old");

        assertThat(follower.range(0, true).failedWith("copies no users")).isTrue();
    }

    @Test
    void writesHaveTheCurrentRightsBeforeASnapshotArrives() throws Exception {
        var snapshot = new CompletableFuture<Boolean>();
        try (var proxy = new SourceProxy(source)) {
            follow(proxy.flag(), FORWARD, "--follow-user=root:old");
            proxy.responses.put(
                    "Snapshot",
                    response -> {
                        snapshot.join();
                        return response;
                    });
            logIn(follower, "app", "old");

            source.call(
                            AuthGrpc.getRoleAddMethod(),
                            AuthRoleAddRequest.newBuilder().setName("unused").build())
                    .orFail();
            put().orFail();
            addUser("other");
            put().orFail();
            source.call(
                            AuthGrpc.getUserRevokeRoleMethod(),
                            AuthUserRevokeRoleRequest.newBuilder()
                                    .setName("app")
                                    .setRole("root")
                                    .build())
                    .orFail();
            assertThat(put().failedWith("permission denied")).isTrue();

            logIn(follower, "root", "old");
            changePassword("app", "new");
            put().orFail();
        } finally {
            snapshot.complete(true);
        }
    }

    @Test
    void aRefusedFollowerServesNoKeysUntilItHasTheNewUsers() throws Exception {
        rotateRootPassword();

        follow("--follow-user=root:new");

        eventually(() -> authenticate(follower, "root", "new").isAnswered());
        logIn(follower, "root", "new");
        eventually(() -> follower.range(0, true).isAnswered());
    }

    @Test
    void outdatedUsersOutlastARestartAndAllowAForcedPromotion() throws Exception {
        rotateRootPassword();
        assertThat(
                        follower.call(
                                        FollowGrpc.getPromoteMethod(),
                                        PromoteRequest.getDefaultInstance())
                                .failedWith("are outdated"))
                .isTrue();
        var beside = PromoteRequest.newBuilder().setRevisionBump(1000).setAllowTwoWriters(true);
        assertThat(
                        follower.call(FollowGrpc.getPromoteMethod(), beside.build())
                                .failedWith("are outdated"))
                .isTrue();
        source.close();
        follow("--follow-user=root:old");
        logIn(follower, "root", "old");
        assertThat(follower.range(0, true).failedWith("are outdated")).isTrue();

        var request = PromoteRequest.newBuilder().setRevisionBump(1000);
        FollowStatus plan = follower.call(FollowGrpc.getPromoteMethod(), request.build()).orFail();
        request.setAction(PromoteRequest.Action.PROMOTE).setFence(plan.getFence());
        follower.call(FollowGrpc.getPromoteMethod(), request.build()).orFail();

        assertThat(plan.getWarningsList()).anyMatch(text -> text.contains("old passwords"));
        assertThat(follower.keys()).hasSize(1);
    }

    @Test
    void aUserWhoIsNoLongerRootAtTheSourceCannotFenceIt() throws Exception {
        follow("--follow-user=root:old");
        logIn(follower, "app", "old");
        var request =
                PromoteRequest.newBuilder()
                        .setAction(PromoteRequest.Action.PROMOTE)
                        .setFence(follower.status().getFence())
                        .build();
        source.call(
                        AuthGrpc.getUserRevokeRoleMethod(),
                        AuthUserRevokeRoleRequest.newBuilder()
                                .setName("app")
                                .setRole("root")
                                .build())
                .orFail();

        assertThat(
                        WireClient.settled(
                                        () -> follower.call(FollowGrpc.getPromoteMethod(), request))
                                .failedWith("permission denied"))
                .isTrue();
        assertThat(source.alarms()).isEmpty();
    }

    private void rotateRootPassword() throws Exception {
        follow("--follow-user=root:old");
        logIn(follower, "root", "old");
        follower.range(0, true).orFail();
        var watch = follower.watch();
        changePassword("root", "new");
        eventually(() -> follower.range(0, true).failedWith("are outdated") && watch.end() != null);
    }

    private CallOutcome<PutResponse> put() {
        return WireClient.settled(() -> follower.tryPut("a", "", 0));
    }

    private void addUser(String name) {
        source.call(
                        AuthGrpc.getUserAddMethod(),
                        AuthUserAddRequest.newBuilder().setName(name).setPassword("old").build())
                .orFail();
    }

    private void changePassword(String name, String password) {
        source.call(
                        AuthGrpc.getUserChangePasswordMethod(),
                        AuthUserChangePasswordRequest.newBuilder()
                                .setName(name)
                                .setPassword(password)
                                .build())
                .orFail();
    }

    private static void logIn(Site site, String user, String password) {
        site.token = authenticate(site, user, password).orFail().getToken();
    }

    private static CallOutcome<AuthenticateResponse> authenticate(
            Site site, String user, String password) {
        site.token = "";
        return site.call(
                AuthGrpc.getAuthenticateMethod(),
                AuthenticateRequest.newBuilder().setName(user).setPassword(password).build());
    }
}
