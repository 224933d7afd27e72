package io.leme.store.conformance.jetcd;

import static io.leme.store.conformance.jetcd.Endpoints.bytes;
import static io.leme.store.conformance.jetcd.Endpoints.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.etcd.jetcd.Auth;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.auth.Permission;
import io.etcd.jetcd.options.GetOption;
import io.leme.fixtures.Eventually;
import io.leme.store.conformance.process.Cluster;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

/// Users and roles.
abstract class WithUsers {
    private final Cluster cluster;

    WithUsers(Cluster cluster) {
        this.cluster = cluster;
    }

    @Test
    void everyMemberKnowsUsersAndWhatTheyMayDo() {
        try (Client open = Client.builder().endpoints(Endpoints.of(cluster)).build()) {
            Auth auth = open.getAuthClient();
            join(auth.userAdd(bytes("root"), bytes("secret")));
            join(auth.userGrantRole(bytes("root"), bytes("root")));
            join(auth.userAdd(bytes("u"), bytes("pass")));
            join(auth.roleAdd(bytes("r")));
            join(
                    auth.roleGrantPermission(
                            bytes("r"), bytes("a"), bytes("c"), Permission.Type.READWRITE));
            join(auth.userGrantRole(bytes("u"), bytes("r")));
            join(auth.authEnable());

            for (URI endpoint : Endpoints.of(cluster)) {
                asUser(endpoint);
            }
            assertThatThrownBy(() -> join(open.getKVClient().get(bytes("a"), linearizable())))
                    .hasMessageContaining("etcdserver: user name is empty");
        }
        changePassword();
        try (Client root = client(Endpoints.of(cluster), "root", "secret")) {
            join(root.getAuthClient().authDisable());
        }
        Endpoints.of(cluster).forEach(WithUsers::awaitOpen);
    }

    private void changePassword() {
        try (Client root = client(Endpoints.of(cluster), "root", "secret")) {
            join(root.getAuthClient().userChangePassword(bytes("u"), bytes("new")));
        }
        try (Client old = client(Endpoints.of(cluster), "u", "pass")) {
            assertThatThrownBy(() -> join(old.getKVClient().get(bytes("a"))))
                    .rootCause()
                    .hasMessageContaining("authentication failed, invalid user ID or password");
        }
        try (Client changed = client(Endpoints.of(cluster), "u", "new")) {
            join(changed.getKVClient().get(bytes("a")));
        }
    }

    @Test
    void usersAndRolesAreLookedAtAndTakenAway() {
        ByteSequence user = bytes("passing");
        ByteSequence role = bytes("short");
        ByteSequence from = bytes("k");
        ByteSequence end = bytes("l");
        try (Client client = Client.builder().endpoints(Endpoints.of(cluster)).build()) {
            Auth auth = client.getAuthClient();
            join(auth.userAdd(user, bytes("pass")));
            join(auth.roleAdd(role));
            join(auth.roleGrantPermission(role, from, end, Permission.Type.READ));
            join(auth.userGrantRole(user, role));

            assertThat(join(auth.userList()).getUsers()).contains("passing");
            assertThat(join(auth.userGet(user)).getRoles()).containsExactly("short");
            assertThat(join(auth.roleList()).getRoles()).contains("short");
            assertThat(join(auth.roleGet(role)).getPermissions())
                    .singleElement()
                    .satisfies(given -> {
                        assertThat(given.getPermType()).isEqualTo(Permission.Type.READ);
                        assertThat(given.getKey()).isEqualTo(from);
                        assertThat(given.getRangeEnd()).isEqualTo(end);
                    });

            join(auth.roleRevokePermission(role, from, end));
            assertThat(join(auth.roleGet(role)).getPermissions()).isEmpty();
            join(auth.userRevokeRole(user, role));
            assertThat(join(auth.userGet(user)).getRoles()).isEmpty();
            join(auth.roleDelete(role));
            join(auth.userDelete(user));
            assertThat(join(auth.roleList()).getRoles()).doesNotContain("short");
            assertThat(join(auth.userList()).getUsers()).doesNotContain("passing");
        }
    }

    /// The other tests show no token.
    private static void awaitOpen(URI endpoint) {
        try (Client open = Client.builder().endpoints(endpoint).build()) {
            Eventually.eventually(endpoint + " is open to all", () -> answers(open));
        }
    }

    private static boolean answers(Client open) {
        try {
            join(open.getKVClient().get(bytes("a"), linearizable()));
            return true;
        } catch (CompletionException refused) {
            return false;
        }
    }

    private static void asUser(URI endpoint) {
        try (Client user = client(List.of(endpoint), "u", "pass")) {
            join(user.getKVClient().put(bytes("a"), bytes("v")));
            assertThat(join(user.getKVClient().get(bytes("a"))).getCount()).isEqualTo(1);
            assertThatThrownBy(() -> join(user.getKVClient().put(bytes("c"), bytes("v"))))
                    .hasMessageContaining("etcdserver: permission denied");
            assertThatThrownBy(() -> join(user.getKVClient().get(bytes("c"))))
                    .hasMessageContaining("etcdserver: permission denied");
            assertThatThrownBy(() -> join(user.getAuthClient().userList()))
                    .hasMessageContaining("etcdserver: permission denied");
        }
    }

    private static GetOption linearizable() {
        return GetOption.builder().build();
    }

    private static Client client(List<URI> endpoints, String user, String password) {
        return Client.builder()
                .endpoints(endpoints)
                .user(bytes(user))
                .password(bytes(password))
                .build();
    }
}
