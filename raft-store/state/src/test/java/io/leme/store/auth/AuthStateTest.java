package io.leme.store.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.command.AuthChange;
import org.junit.jupiter.api.Test;

class AuthStateTest {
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
