package io.leme.store.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.leme.store.auth.AuthState;
import io.leme.store.auth.AuthUser;
import io.leme.store.auth.CallerIdentity;
import io.leme.store.auth.Passwords;
import io.leme.store.command.AuthChange;
import io.leme.store.command.Command;
import io.leme.store.command.Result;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

/// Whose passwords are worth the work of a hash.
class UsersAndRolesTest {
    private static final AuthState STATE =
            new AuthState(
                    true,
                    2,
                    new TreeMap<>(Map.of("root", user("root", "root"), "guest", user("guest"))),
                    new TreeMap<>());

    private final Queue<Runnable> hashing = new ArrayDeque<>();
    private final List<Command> proposed = new ArrayList<>();
    private final UsersAndRoles accounts =
            new UsersAndRoles(
                    () -> STATE,
                    () -> this::propose,
                    new OpenGate(),
                    new UsersAndRoles.Secrets(
                            new Passwords(4, new Random(1)),
                            new Random(1),
                            new BoundedExecutor(hashing::add),
                            Optional.empty()));

    @Test
    void rootsWishIsHashed() {
        CompletableFuture<Result> changed = change("root");
        hashing.remove().run();

        assertThat(changed).isCompleted();
        assertThat(proposed)
                .singleElement()
                .isInstanceOfSatisfying(
                        AuthChange.ChangePassword.class,
                        change -> assertThat(Passwords.matches(change.hash(), "new")).isTrue());
    }

    @Test
    void nobodyElseCausesWork() {
        assertThat(refusal("guest")).isEqualTo(StoreError.PERMISSION_DENIED_ERROR);
        assertThat(refusal("")).isEqualTo(StoreError.USER_EMPTY);

        assertThat(hashing).isEmpty();
        assertThat(proposed).isEmpty();
    }

    private CompletableFuture<Result> change(String caller) {
        return accounts.changeWithPassword(
                new Caller(() -> STATE, new CallerIdentity(caller, 2)),
                "new",
                "",
                hash -> new AuthChange.ChangePassword("guest", hash));
    }

    private StoreError refusal(String caller) {
        var failure = catchThrowableOfType(CompletionException.class, () -> change(caller).join());
        return ((StoreErrorException) failure.getCause()).error();
    }

    private CompletableFuture<Result> propose(Command command) {
        proposed.add(command);
        return CompletableFuture.completedFuture(new Result.Done(3));
    }

    private static AuthUser user(String name, String... roles) {
        return new AuthUser(name, "", new TreeSet<>(List.of(roles)));
    }
}
