package io.leme.gateway.cache;

import io.leme.gateway.storage.watch.ChangeHistory;
import io.leme.machinery.codec.ApiObject;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/// The lists and initial states of one type that are being sent. Each keeps objects in memory that
/// have been replaced since: as many bytes at most as the history has dropped meanwhile.
///
/// Threads: any.
final class OpenSnapshots {
    /// The position of objects that were read from the store, and so share nothing with the cache.
    static final long UNSHARED = Long.MIN_VALUE / 2;

    /// A smaller list is covered by the charge for its response.
    private static final long SMALLEST_BYTES = 128 * 1024;

    private static final long REFERENCE_BYTES = 4;

    /// An object without its text.
    private static final long OBJECT_BYTES = 300;

    private final Set<Entry> open = ConcurrentHashMap.newKeySet();

    private record Entry(
            long position, int objects, long bytes, BooleanSupplier inUse, Runnable release) {}

    /// @param bytes upper bound of what the reader alone keeps in memory
    record Held(long bytes, Runnable release) {}

    /// @param position of the history when the objects were current
    /// @param release makes the reader release the objects
    void add(List<ApiObject> objects, long position, BooleanSupplier inUse, Runnable release) {
        long bytes = objects.stream().mapToLong(each -> OBJECT_BYTES + each.heldBytes()).sum();
        if (bytes > SMALLEST_BYTES) {
            open.add(new Entry(position, objects.size(), bytes, inUse, release));
        }
    }

    Stream<Held> held(ChangeHistory history) {
        open.removeIf(each -> !each.inUse.getAsBoolean());
        return open.stream()
                .map(each ->
                        new Held(
                                REFERENCE_BYTES * each.objects
                                        + Math.min(each.bytes, history.droppedAfter(each.position)),
                                each.release));
    }

    /// Releases the snapshots that hold the most, until the others hold no more than the limit.
    static void limit(Stream<Held> snapshots, long limitBytes) {
        long bytes = 0;
        for (Held each : snapshots.sorted(Comparator.comparingLong(Held::bytes)).toList()) {
            bytes += each.bytes;
            if (bytes > limitBytes) {
                each.release.run();
            }
        }
    }
}
