package io.leme.store.apply;

import io.leme.common.digest.Digests;
import io.leme.store.auth.AuthState;
import io.leme.store.auth.AuthTable;
import io.leme.store.base.ArrayOutput;
import io.leme.store.base.ByteInput;
import io.leme.store.base.Bytes;
import io.leme.store.mvcc.hash.StateHash;
import io.leme.store.storage.Backend;
import io.leme.store.storage.Batch;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.Reader;
import io.leme.store.storage.StateFormat;
import io.leme.store.storage.Table;
import java.util.Arrays;

/// A hash of the state with which the cluster has begun: key `origin` of [Table#META], 8 bytes. No
/// command reads or changes it, and it reaches later members with their checkpoint.
public final class OriginRow {
    private static final Bytes KEY = Bytes.utf8("origin");

    private OriginRow() {}

    /// 0 for a cluster that has begun empty, or was restored by a release without this row.
    static long read(Reader rows) {
        Bytes row = rows.get(Table.META, KEY);
        return row == null ? 0 : new ByteInput(row).fixed64();
    }

    /// Marks a restored state, durably. The hash covers all that decides the result of a command.
    ///
    /// @param hash of that state, which lacks the format, users, roles, alarms and [BumpRow]
    public static void write(Backend state, StateHash hash) {
        var content = new ArrayOutput(Long.BYTES);
        content.fixed64(hash.hash());
        content.varint(StateFormat.of(state));
        addRows(state, "alarm", content);
        addRows(state, "bump", content);
        if (!AuthTable.read(state).equals(AuthState.FRESH)) {
            addRows(state, "auth", content);
        }
        byte[] digest = Digests.sha256().digest(content.toArray());
        Batch batch = state.newBatch();
        batch.put(Table.META, KEY, Bytes.wrap(Arrays.copyOf(digest, Long.BYTES)));
        state.write(batch);
        state.flush();
    }

    /// Adds the row `name` and those below `name/`: "0" follows "/" in ASCII.
    private static void addRows(Reader state, String name, ArrayOutput content) {
        try (Cursor rows = state.cursor(Table.META, Bytes.utf8(name), Bytes.utf8(name + "0"))) {
            while (rows.next()) {
                content.sized(rows.key());
                content.sized(Bytes.from(rows.value()));
            }
        }
    }
}
