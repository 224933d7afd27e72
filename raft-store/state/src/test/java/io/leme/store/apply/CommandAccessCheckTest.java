package io.leme.store.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.auth.AuthState;
import io.leme.store.auth.AuthUser;
import io.leme.store.base.Bytes;
import io.leme.store.command.CallerCommand;
import io.leme.store.command.GrantLease;
import io.leme.store.command.RevokeLease;
import io.leme.store.error.StoreError;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Who may do what with leases, where that can be said without reading a row.
class CommandAccessCheckTest {
    private static final AuthState AUTH_ON =
            new AuthState(
                    true,
                    2,
                    new TreeMap<>(Map.of("root", user("root", "root"), "guest", user("guest"))),
                    new TreeMap<>());

    private final CommandAccessCheck rule = new CommandAccessCheck(AUTH_ON, new ClosedTables());

    /// Commands without a name come from members that have yet to hear of authentication.
    @Test
    void leasesAreForUsers() {
        assertThat(rule.refusal(new GrantLease(5, 60))).contains(StoreError.USER_EMPTY);
        assertThat(rule.refusal(new RevokeLease(5))).contains(StoreError.USER_EMPTY);
        assertThat(rule.refusal(new CallerCommand("guest", 2, new GrantLease(5, 60)))).isEmpty();
    }

    @Test
    void theKeysOfALeaseAreNotReadForRoot() {
        var put = StateUnderTest.put("a", "1", 5);

        assertThat(rule.refusal(new CallerCommand("root", 2, new RevokeLease(5)))).isEmpty();
        assertThat(rule.refusal(new CallerCommand("root", 2, put))).isEmpty();
        assertThat(rule.refusal(new CallerCommand("root", 1, put)))
                .contains(StoreError.AUTH_OLD_REVISION);
    }

    private static AuthUser user(String name, String... roles) {
        return new AuthUser(name, "", new TreeSet<>(List.of(roles)));
    }

    private static final class ClosedTables implements Reader {
        @Override
        public @Nullable Bytes get(Table table, Bytes key) {
            throw new AssertionError("nothing needs to be read");
        }

        @Override
        public Cursor cursor(Table table, Bytes from, @Nullable Bytes until) {
            throw new AssertionError("nothing needs to be read");
        }
    }
}
