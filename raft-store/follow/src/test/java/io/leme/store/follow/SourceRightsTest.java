package io.leme.store.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.auth.AuthState;
import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.AuthChange;
import io.leme.store.command.RolePermission;
import io.leme.store.error.StoreErrorException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class SourceRightsTest {
    private static final KeyInterval KEY = KeyInterval.single(Bytes.utf8("key"));
    private static final AuthState COPIED =
            AuthState.FRESH
                    .after(new AuthChange.AddUser("root", "old"))
                    .after(new AuthChange.GrantRole("root", "root"))
                    .after(new AuthChange.AddUser("app", "old"))
                    .after(new AuthChange.AddRole("a"))
                    .after(new AuthChange.AddRole("b"))
                    .after(new AuthChange.GrantRole("app", "a"))
                    .after(new AuthChange.GrantRole("app", "b"))
                    .after(new AuthChange.GrantRole("root", "a"))
                    .after(grant("a", RolePermission.Kind.READ))
                    .after(new AuthChange.Enable());
    private static final List<AuthChange> WITHOUT_PASSWORD =
            List.of(
                    new AuthChange.AddRole("c"),
                    new AuthChange.DeleteRole("a"),
                    new AuthChange.DeleteUser("app"),
                    new AuthChange.GrantRole("app", "root"),
                    new AuthChange.RevokeRole("app", "a"),
                    grant("a", RolePermission.Kind.WRITE),
                    grant("b", RolePermission.Kind.READ),
                    new AuthChange.RevokePermission("a", KEY),
                    new AuthChange.Disable());

    @Test
    void aChangeOfRightsNeedsNoSnapshot() {
        assertThat(WITHOUT_PASSWORD)
                .allMatch(change -> new SourceRights(COPIED, COPIED.after(change)).isComplete());
    }

    @Test
    void aNewUserNeedsASnapshotButKeepsTheOtherPasswords() {
        var rights =
                new SourceRights(
                        COPIED,
                        COPIED.after(new AuthChange.AddUser("new", "new"))
                                .after(new AuthChange.GrantRole("new", "a")));

        assertThat(rights.keepsPasswords()).isTrue();
        assertThat(rights.isComplete()).isFalse();
    }

    @Test
    void noSequenceOfFourChangesHidesANewPassword() {
        List<AuthChange> all = new ArrayList<>(WITHOUT_PASSWORD);
        all.addAll(
                List.of(
                        new AuthChange.ChangePassword("app", "new"),
                        new AuthChange.AddUser("app", "new"),
                        new AuthChange.AddRole("a"),
                        new AuthChange.GrantRole("app", "a"),
                        new AuthChange.Enable()));
        Set<AuthState> states = new HashSet<>(Set.of(COPIED));
        for (int step = 0; step < 4; step++) {
            for (AuthState state : List.copyOf(states)) {
                all.forEach(change -> states.add(attempt(state, change)));
            }
        }

        assertThat(states)
                .filteredOn(state ->
                        state.users().values().stream().anyMatch(user -> user.hash().equals("new")))
                .isNotEmpty()
                .noneMatch(state -> new SourceRights(COPIED, state).keepsPasswords());
    }

    private static AuthState attempt(AuthState state, AuthChange change) {
        try {
            return state.after(change);
        } catch (StoreErrorException refused) {
            return state;
        }
    }

    private static AuthChange grant(String role, RolePermission.Kind kind) {
        return new AuthChange.GrantPermission(role, new RolePermission(kind, KEY));
    }
}
