package io.leme.launcher.terminal.console;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.KeyValue;
import io.leme.client.kv.Kv;
import io.leme.client.kv.Projection;
import io.leme.client.kv.RangeOptions;
import io.leme.launcher.terminal.key.EscapedBytes;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;

/// Lists a prefix like a directory. Keys with a further slash share one row and are skipped, so the
/// work for a page does not grow with their number.
record KeyListing(Kv kv, ReadableKeys readable) {
    private static final int MAX_ROWS = 200;

    /// Of the rows. Each takes up to two calls, for which etcd counts the rest of the prefix.
    private static final int MAX_GROUPS = 50;

    private static final RangeOptions BATCH =
            ReadableKeys.LOCAL.withProjection(Projection.KEYS_ONLY).withLimit(50);

    /// @param from the first key to look at; empty for the first page
    ObjectNode page(ByteSequence from) {
        ObjectNode page = JsonNodeFactory.instance.objectNode();
        page.put("count", count(KeyRange.all())).put("partial", readable.isPartial());
        ArrayNode rows = page.putArray("items");
        Deque<KeyValue> batch = read(from.isEmpty() ? KeyRange.all() : KeyRange.from(from));
        int groups = 0;
        while (!batch.isEmpty() && rows.size() < MAX_ROWS && groups < MAX_GROUPS) {
            ObjectNode row = rows.addObject();
            KeyRange covered = write(batch.getFirst(), row);
            groups += row.has("count") ? 1 : 0;
            batch.removeIf(each -> covered.contains(each.key()));
            if (batch.isEmpty()) {
                batch = read(KeyRange.from(covered.end()));
            }
        }
        return batch.isEmpty() ? page : page.put("next", EscapedBytes.key(batch.getFirst().key()));
    }

    /// Returns the keys that the row stands for.
    private KeyRange write(KeyValue first, ObjectNode row) {
        ByteSequence key = first.key();
        // A leading slash would put all keys of most stores into one row.
        for (int i = Math.max(1, readable.prefix().size()); i < key.size(); i++) {
            if (key.byteAt(i) == '/') {
                var group = KeyRange.prefix(ByteSequence.wrap(Arrays.copyOf(key.array(), i + 1)));
                row.put("key", EscapedBytes.key(group.start())).put("count", count(group));
                return group;
            }
        }
        VersionReader.describe(first, row);
        return KeyRange.between(key, key.successor());
    }

    private Deque<KeyValue> read(KeyRange rest) {
        return readable.within(rest).stream()
                .map(range -> kv.range(range, BATCH).kvs())
                .filter(found -> !found.isEmpty())
                .findFirst()
                .map(ArrayDeque::new)
                .orElseGet(ArrayDeque::new);
    }

    private long count(KeyRange keys) {
        return readable.within(keys).stream()
                .mapToLong(range -> kv.range(range, ReadableKeys.COUNT).count())
                .sum();
    }
}
