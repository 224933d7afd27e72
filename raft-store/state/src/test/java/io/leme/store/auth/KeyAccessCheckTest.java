package io.leme.store.auth;

import static io.leme.store.error.StoreError.PERMISSION_DENIED_ERROR;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.Put;
import io.leme.store.command.Range;
import io.leme.store.command.RolePermission;
import io.leme.store.command.RolePermission.Kind;
import io.leme.store.command.Transaction;
import io.leme.store.command.TxnCompare;
import io.leme.store.command.TxnOperation;
import io.leme.store.error.StoreError;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// A user who may read the key `r`, write `w`, and do both with `rw`.
class KeyAccessCheckTest {
    private static final long REVISION = 4;
    private static final long OWN_LEASE = 1;
    private static final long SHARED_LEASE = 2;
    private static final AuthRole ROLE =
            new AuthRole(
                    "role",
                    List.of(
                            new RolePermission(Kind.READ, key("r")),
                            new RolePermission(Kind.READ_WRITE, key("rw")),
                            new RolePermission(Kind.WRITE, key("w"))));
    private static final AuthState STATE =
            new AuthState(
                    true,
                    REVISION,
                    new TreeMap<>(
                            Map.of(
                                    "user",
                                    new AuthUser("user", "", new TreeSet<>(List.of("role"))))),
                    new TreeMap<>(Map.of("role", ROLE)));

    private final KeyAccessCheck check = checkOf("user", REVISION);

    @Test
    void aRefusedOperationIsFoundInEachBranchAtEachDepth() {
        for (TxnOperation refused :
                List.of(
                        Range.of(key("w")),
                        put("r", 0, false),
                        put("w", 0, true),
                        put("w", SHARED_LEASE, false),
                        new DeleteRange(key("r"), false),
                        new DeleteRange(key("w"), true),
                        comparing("w"))) {
            assertThat(inBranches(refused))
                    .as("%s", refused)
                    .containsOnly(Optional.of(PERMISSION_DENIED_ERROR));
        }
    }

    @Test
    void anAllowedOperationPassesInEachBranchAtEachDepth() {
        for (TxnOperation allowed :
                List.of(
                        Range.of(key("r")),
                        put("w", 0, false),
                        put("rw", 0, true),
                        put("w", OWN_LEASE, false),
                        new DeleteRange(key("w"), false),
                        new DeleteRange(key("rw"), true),
                        comparing("r"))) {
            assertThat(inBranches(allowed)).as("%s", allowed).containsOnly(Optional.empty());
        }
    }

    @Test
    void theKeysOfALeaseNeedAKnownUserWithACurrentToken() {
        assertThat(checkOf("user", 0).refusalOfLease(OWN_LEASE)).contains(StoreError.USER_EMPTY);
        assertThat(checkOf("user", REVISION - 1).refusalOfLease(OWN_LEASE))
                .contains(StoreError.AUTH_OLD_REVISION);
        assertThat(checkOf("deleted", REVISION).refusalOfLease(OWN_LEASE))
                .contains(PERMISSION_DENIED_ERROR);
    }

    private List<Optional<StoreError>> inBranches(TxnOperation operation) {
        var success = new Transaction(List.of(), List.of(operation), List.of());
        var failure = new Transaction(List.of(), List.of(), List.of(operation));
        var nested =
                new Transaction(
                        List.of(),
                        List.of(new Transaction(List.of(), List.of(), List.of(success))),
                        List.of());
        return List.of(check.refusal(success), check.refusal(failure), check.refusal(nested));
    }

    private static KeyAccessCheck checkOf(String user, long revision) {
        return new KeyAccessCheck(
                STATE,
                new CallerIdentity(user, revision),
                lease -> List.of(Bytes.utf8("w"), Bytes.utf8(lease == OWN_LEASE ? "rw" : "r")));
    }

    private static Transaction comparing(String key) {
        var compare =
                new TxnCompare(
                        key(key), TxnCompare.Relation.EQUAL, new TxnCompare.Operand.Version(1));
        return new Transaction(List.of(compare), List.of(), List.of());
    }

    private static Put put(String key, long lease, boolean prevKv) {
        return new Put(Bytes.utf8(key), Bytes.EMPTY, lease, prevKv, false, false);
    }

    private static KeyInterval key(String key) {
        return KeyInterval.single(Bytes.utf8(key));
    }
}
