package io.leme.store.apply;

import io.leme.store.base.ArrayOutput;
import io.leme.store.base.Bytes;
import io.leme.store.command.MemberAlarm;
import io.leme.store.command.SwitchAlarm;
import io.leme.store.storage.IndexedBatch;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;
import java.util.ArrayList;
import java.util.List;

/// The raised alarms, stored in [Table#META].
///
/// Rows, version 1: key `alarm/`, the kind (1 no space, 2 corrupt) and the member's id in 8 bytes;
/// the value is empty.
public final class AlarmTable {
    private static final Bytes PREFIX = Bytes.utf8("alarm/");

    private static final int NO_SPACE = 1;
    private static final int CORRUPT = 2;

    private AlarmTable() {}

    public static void put(IndexedBatch rows, SwitchAlarm change) {
        if (change.raised()) {
            rows.put(Table.META, key(change.alarm()), Bytes.EMPTY);
        } else {
            rows.delete(Table.META, key(change.alarm()));
        }
    }

    public static List<MemberAlarm> all(Reader rows) {
        List<MemberAlarm> alarms = new ArrayList<>();
        rows.forEachMeta(
                PREFIX,
                (key, _) -> {
                    MemberAlarm.Kind kind =
                            key.octet() == NO_SPACE
                                    ? MemberAlarm.Kind.NO_SPACE
                                    : MemberAlarm.Kind.CORRUPT;
                    alarms.add(new MemberAlarm(key.fixed64(), kind));
                });
        return List.copyOf(alarms);
    }

    private static Bytes key(MemberAlarm alarm) {
        var key = new ArrayOutput(PREFIX.length() + 1 + Long.BYTES);
        key.raw(PREFIX);
        key.octet(
                switch (alarm.kind()) {
                    case NO_SPACE -> NO_SPACE;
                    case CORRUPT -> CORRUPT;
                });
        key.fixed64(alarm.member());
        return key.toBytes();
    }
}
