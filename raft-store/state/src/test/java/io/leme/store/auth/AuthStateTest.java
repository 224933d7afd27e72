package io.leme.store.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.AuthChange;
import io.leme.store.command.RolePermission;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class AuthStateTest {
    @Test
    void accessIsKeptUntilAPermissionOrThePasswordIsTakenAway() {
        var read =
                new RolePermission(RolePermission.Kind.READ, KeyInterval.single(Bytes.utf8("a")));
        var role = new AuthRole("reader", List.of(read));
        var user = new AuthUser("u", "old", new TreeSet<>(Set.of("reader")));
        var users = new TreeMap<>(Map.of("u", user));
        var before = new AuthState(true, 2, users, new TreeMap<>(Map.of("reader", role)));

        assertThat(before.after(new AuthChange.AddUser("v", "")).keepsAccess("u", before)).isTrue();
        assertThat(AuthState.FRESH.keepsAccess("u", before)).isTrue();
        assertThat(
                        List.of(
                                before.after(new AuthChange.ChangePassword("u", "new")),
                                new AuthState(true, 3, users, new TreeMap<>()),
                                new AuthState(true, 3, new TreeMap<>(), before.roles())))
                .noneMatch(later -> later.keepsAccess("u", before));
        assertThat(before.keepsAccess("", AuthState.FRESH)).isFalse();
    }

    @Test
    void whoWasMadeWithoutAPasswordDoesNotGetOne() {
        AuthState before =
                AuthState.FRESH
                        .after(new AuthChange.AddUser("certified", ""))
                        .after(new AuthChange.AddUser("guest", "old"));

        AuthState after =
                before.after(new AuthChange.ChangePassword("certified", "new"))
                        .after(new AuthChange.ChangePassword("guest", "new"));

        assertThat(after.user("certified").hash()).isEmpty();
        assertThat(after.user("guest").hash()).isEqualTo("new");
        assertThat(after.revision()).isEqualTo(before.revision() + 2);
    }
}
