package io.leme.store.mvcc.txn;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.LimitedSpace;
import io.leme.store.command.Put;
import io.leme.store.command.SpaceAmounts;
import io.leme.store.command.Transaction;
import io.leme.store.command.TxnOperation;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.mvcc.range.KeyCursor;
import io.leme.store.mvcc.range.KeyReader;
import io.leme.store.mvcc.range.SpaceCount;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Checks a write against the limits of a key space, before it runs. What counts is the net effect
/// of the branch that it takes, so a write that adds nothing passes also above the limits.
public record SpaceCheck(LimitedSpace space, SpaceAmounts used, KeyReader keys) {
    /// Returns the most that the write adds. It reads keys only if the space is close to a limit.
    ///
    /// @throws StoreErrorException SPACE_EXCEEDED
    public SpaceAmounts growth(TxnOperation write) {
        SpaceAmounts growth = SpaceAmounts.NONE;
        for (Put put : write.puts()) {
            growth = growth.plus(amounts(put));
        }
        if (fits(growth)) {
            return growth;
        }
        growth =
                netGrowth(
                        write instanceof Transaction txn
                                ? TxnPath.decide(txn, keys).flattened()
                                : List.of(write));
        if (fits(growth)) {
            return growth;
        }
        throw refusal(growth);
    }

    /// Subtracts deleted keys only until the write fits. A key that is put counts as kept, although
    /// a later deletion without an end may remove it.
    private SpaceAmounts netGrowth(List<TxnOperation> operations) {
        SpaceAmounts growth = SpaceAmounts.NONE;
        Set<Bytes> kept = new HashSet<>();
        for (TxnOperation operation : operations) {
            if (operation instanceof Put put && kept.add(put.key()) && !put.ignoreValue()) {
                growth =
                        growth.plus(amounts(put))
                                .minus(
                                        SpaceCount.amounts(
                                                space.prefix(), put.key(), keys.latest(put.key())));
            }
        }
        List<KeyInterval> deleted = new ArrayList<>();
        for (TxnOperation operation : operations) {
            if (operation instanceof DeleteRange(KeyInterval range, _) && !range.isEmpty()) {
                try (KeyCursor cursor = keys.latest(range)) {
                    while (!fits(growth) && cursor.next()) {
                        Bytes key = cursor.key();
                        if (!kept.contains(key)
                                && deleted.stream().noneMatch(each -> each.contains(key))) {
                            growth =
                                    growth.minus(
                                            SpaceCount.amounts(
                                                    space.prefix(), key, cursor.version()));
                        }
                    }
                }
                deleted.add(range);
            }
        }
        return growth;
    }

    private SpaceAmounts amounts(Put put) {
        return SpaceCount.amounts(space.prefix(), put.key(), put.value().length());
    }

    private boolean fits(SpaceAmounts growth) {
        SpaceAmounts room = space.limits().minus(used);
        return growth.keys() <= Math.max(0, room.keys())
                && growth.bytes() <= Math.max(0, room.bytes())
                && growth.leases() <= Math.max(0, room.leases());
    }

    private StoreErrorException refusal(SpaceAmounts growth) {
        SpaceAmounts limits = space.limits();
        if (!fits(new SpaceAmounts(growth.keys(), 0, 0))) {
            return refusal("keys", growth.keys(), used.keys(), limits.keys());
        }
        return fits(new SpaceAmounts(0, growth.bytes(), 0))
                ? refusal("leases", growth.leases(), used.leases(), limits.leases())
                : refusal("bytes", growth.bytes(), used.bytes(), limits.bytes());
    }

    /// Gateways parse this text.
    private static StoreErrorException refusal(
            String amount, long requested, long used, long limit) {
        return new StoreErrorException(
                StoreError.SPACE_EXCEEDED,
                ": %s: requested %s, used %s, limited to %s"
                        .formatted(amount, requested, used, limit));
    }
}
