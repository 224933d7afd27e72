package io.leme.store.mvcc;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.Command;
import io.leme.store.command.Compact;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.GrantLease;
import io.leme.store.command.Put;
import io.leme.store.command.Range;
import io.leme.store.command.RevokeLease;
import io.leme.store.command.Transaction;
import io.leme.store.command.TxnCompare;
import io.leme.store.command.TxnOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/// Commands over few keys and leases, so that they meet. The same seed gives the same commands.
final class RandomCommands {
    private static final String[] KEYS = {"a", "a\0", "a\0b", "a\u0001", "b", "ba", "c", "\0", "z"};
    private static final String[] ENDS = {"", "", "\0", "a\0b", "b", "bb", "d", "zz"};

    private final Random random;
    private final boolean largeValues;

    /// @param largeValues whether half of the values are large enough to be stored separately
    RandomCommands(Random random, boolean largeValues) {
        this.largeValues = largeValues;
        this.random = random;
    }

    Command command(long revision) {
        return switch (random.nextInt(20)) {
            case 0 -> new GrantLease(1 + random.nextInt(4), 60);
            case 1 -> new RevokeLease(1 + random.nextInt(4));
            case 2 -> new Compact(revision - random.nextInt(12) + 2);
            case 3, 4, 5 -> delete();
            case 6, 7, 8, 9, 10 -> txn(revision);
            default -> put();
        };
    }

    private Put put() {
        boolean ignoreValue = random.nextInt(8) == 0;
        boolean ignoreLease = random.nextInt(8) == 0;
        long lease = ignoreLease || random.nextInt(3) > 0 ? 0 : 1 + random.nextInt(4);
        Bytes value = ignoreValue ? Bytes.EMPTY : value();
        return new Put(key(), value, lease, random.nextBoolean(), ignoreValue, ignoreLease);
    }

    private DeleteRange delete() {
        return new DeleteRange(keyRange(), random.nextBoolean());
    }

    /// Only what passes the checks at the door: no key is touched twice.
    private Transaction txn(long revision) {
        while (true) {
            Transaction txn = txn(revision, 2);
            if (!TxnShape.touchesKeyTwice(txn)) {
                return txn;
            }
        }
    }

    private Transaction txn(long revision, int depth) {
        List<TxnCompare> compares = new ArrayList<>();
        for (int i = random.nextInt(3); i > 0; i--) {
            compares.add(compare(revision));
        }
        return new Transaction(compares, operations(revision, depth), operations(revision, depth));
    }

    private List<TxnOperation> operations(long revision, int depth) {
        List<TxnOperation> operations = new ArrayList<>();
        for (int i = random.nextInt(4); i > 0; i--) {
            operations.add(
                    switch (random.nextInt(depth > 0 ? 7 : 6)) {
                        case 0, 1 -> put();
                        case 2 -> delete();
                        case 6 -> txn(revision, depth - 1);
                        default -> range(revision);
                    });
        }
        return operations;
    }

    private TxnCompare compare(long revision) {
        TxnCompare.Operand operand =
                switch (random.nextInt(6)) {
                    case 0 -> new TxnCompare.Operand.Version(random.nextInt(3));
                    case 1 -> new TxnCompare.Operand.CreateRevision(recent(revision));
                    case 2 -> new TxnCompare.Operand.ModRevision(recent(revision));
                    case 3 -> new TxnCompare.Operand.Lease(random.nextInt(4));
                    case 4 -> new TxnCompare.Operand.Unknown();
                    default -> new TxnCompare.Operand.Value(value());
                };
        TxnCompare.Relation[] relations = TxnCompare.Relation.values();
        return new TxnCompare(keyRange(), relations[random.nextInt(relations.length)], operand);
    }

    Range range(long revision) {
        Range.SortOrder[] orders = Range.SortOrder.values();
        Range.SortTarget[] targets = Range.SortTarget.values();
        var bounds =
                random.nextInt(4) > 0
                        ? Range.RevisionBounds.NONE
                        : new Range.RevisionBounds(
                                bound(revision), bound(revision), bound(revision), bound(revision));
        return new Range(
                keyRange(),
                random.nextInt(5) - 1,
                random.nextBoolean() ? 0 : recent(revision),
                orders[random.nextInt(orders.length)],
                targets[random.nextInt(targets.length)],
                random.nextInt(4) == 0,
                random.nextInt(6) == 0,
                bounds);
    }

    private long bound(long revision) {
        return random.nextBoolean() ? 0 : recent(revision);
    }

    /// Mostly a revision that can be read, at times one that is compacted or not there yet.
    private long recent(long revision) {
        return Math.max(-1, revision - random.nextInt(14) + 1);
    }

    KeyInterval keyRange() {
        return new KeyInterval(key(), Bytes.utf8(ENDS[random.nextInt(ENDS.length)]));
    }

    private Bytes value() {
        int number = random.nextInt(20);
        return Bytes.utf8(("v" + number).repeat(largeValues && number % 2 == 0 ? 2_048 : 1));
    }

    private Bytes key() {
        return Bytes.utf8(KEYS[random.nextInt(KEYS.length)]);
    }
}
