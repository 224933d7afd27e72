package io.leme.launcher.terminal.console;

import io.leme.client.LemeClient;
import io.leme.client.auth.Permission;
import io.leme.client.error.ErrorReason;
import io.leme.client.error.StoreException;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.Projection;
import io.leme.client.kv.RangeOptions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/// The parts of a prefix that the user may read. The store refuses a range as a whole, so a user
/// with few permissions would otherwise have to guess where to look. This decides no access.
///
/// @param ranges disjoint, ascending, and each with an end
record ReadableKeys(ByteSequence prefix, List<KeyRange> ranges) {
    static final RangeOptions LOCAL = RangeOptions.standard().withSerializable(true);
    static final RangeOptions COUNT = LOCAL.withProjection(Projection.COUNT_ONLY);

    private static final ByteSequence NO_END = KeyRange.all().end();

    /// @throws StoreException if the user may read none of it
    static ReadableKeys find(LemeClient client, String user, ByteSequence prefix) {
        KeyRange whole = KeyRange.prefix(prefix);
        try {
            client.kv().range(whole, COUNT);
            return new ReadableKeys(prefix, List.of(whole));
        } catch (StoreException refused) {
            if (!refused.is(ErrorReason.PERMISSION_DENIED)) {
                throw refused;
            }
            List<KeyRange> granted =
                    client.auth().rolesOf(user).stream()
                            .flatMap(role -> client.auth().permissions(role).stream())
                            .filter(permission -> permission.access() != Permission.Access.WRITE)
                            .map(Permission::keys)
                            .map(keys ->
                                    keys.isSingle()
                                            ? KeyRange.between(
                                                    keys.start(), keys.start().successor())
                                            : keys)
                            .sorted(Comparator.comparing(KeyRange::start))
                            .toList();
            List<KeyRange> parts = intersect(granted, whole);
            if (parts.isEmpty()) {
                throw refused;
            }
            return new ReadableKeys(prefix, parts);
        }
    }

    boolean isPartial() {
        return !ranges.equals(List.of(KeyRange.prefix(prefix)));
    }

    List<KeyRange> within(KeyRange bounds) {
        return intersect(ranges, bounds);
    }

    /// @param sorted by their starts; they may overlap
    private static List<KeyRange> intersect(List<KeyRange> sorted, KeyRange bounds) {
        List<KeyRange> parts = new ArrayList<>();
        ByteSequence from = bounds.start();
        for (KeyRange range : sorted) {
            ByteSequence start = Collections.max(List.of(from, range.start()));
            if (range.contains(start) && bounds.contains(start)) {
                boolean endsFirst = !range.end().equals(NO_END) && bounds.contains(range.end());
                from = endsFirst ? range.end() : bounds.end();
                parts.add(KeyRange.between(start, from));
                if (!endsFirst) {
                    break;
                }
            }
        }
        return parts;
    }
}
