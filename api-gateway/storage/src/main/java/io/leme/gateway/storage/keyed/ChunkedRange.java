package io.leme.gateway.storage.keyed;

import io.leme.gateway.storage.BackgroundRead;
import io.leme.machinery.memory.RequestMemory;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads a range of keys in chunks of a few megabytes, all at one revision.
///
/// etcd's API limits a range by keys only. So the first chunk is short, and each further one is
/// sized by the values of the one before.
///
/// Threads: one, which calls nothing but [#next] after [#readAhead].
final class ChunkedRange {
    static final long CHUNK_BYTES = 2 << 20;

    /// Reads each chunk at the revision that is current then.
    static final long ALWAYS_NEWEST = -1;

    private static final int MOST_KEYS = 500;
    private static final int GROWTH = 8;

    private final KeySpace keys;
    private final String end;
    private String next;
    private long revision;
    private int count;
    private long valueBytes;
    private @Nullable BackgroundRead<KeySpace.Found> ahead;

    /// @param revision 0 for the current one, or [#ALWAYS_NEWEST]
    /// @param valueBytes expected size of a value; positive
    ChunkedRange(KeySpace keys, String from, String end, long revision, long valueBytes) {
        this.keys = keys;
        this.next = from;
        this.end = end;
        this.revision = revision;
        this.valueBytes = valueBytes;
        this.count = Math.clamp(CHUNK_BYTES / valueBytes, 1, MOST_KEYS);
    }

    /// Known after the first chunk.
    long revision() {
        return revision;
    }

    /// The key at which the next chunk begins.
    String position() {
        return next;
    }

    /// Starts to read the next chunk. Clients' requests are charged for one, so they don't. Those
    /// for the past, which no cache can answer, do and are charged for two.
    ///
    /// @param mostKeys positive
    void readAhead(long mostKeys) {
        if (RequestMemory.current().isEmpty() || keys instanceof PastKeySpace) {
            RequestMemory.requireWorkspace(2 * (CHUNK_BYTES + count * valueBytes));
            ahead = BackgroundRead.start(() -> readNext(mostKeys));
        }
    }

    /// @param mostKeys positive
    KeySpace.Found next(long mostKeys) {
        BackgroundRead<KeySpace.Found> started = ahead;
        ahead = null;
        return started == null ? readNext(mostKeys) : started.await();
    }

    private KeySpace.Found readNext(long mostKeys) {
        count = (int) Math.min(count, mostKeys);
        RequestMemory.requireWorkspace(2L * count * valueBytes);
        KeySpace.Found found = read();
        revision = revision == 0 ? found.revision() : revision;
        List<KeySpace.Entry> entries = found.entries();
        if (!entries.isEmpty()) {
            next = entries.getLast().key() + "\0";
            valueBytes =
                    1
                            + entries.stream().mapToLong(each -> each.value().length).sum()
                                    / entries.size();
            count = Math.clamp(CHUNK_BYTES / valueBytes, 1, Math.min(MOST_KEYS, GROWTH * count));
        }
        return found;
    }

    /// Asks for fewer keys while the store has no memory for its response.
    private KeySpace.Found read() {
        while (true) {
            try {
                return keys.range(next, end, count, Math.max(0, revision));
            } catch (StorageFailure failure) {
                if (failure.kind() != StorageFailure.Kind.OVERLOADED || count == 1) {
                    throw failure;
                }
                count = Math.ceilDiv(count, GROWTH);
            }
        }
    }
}
