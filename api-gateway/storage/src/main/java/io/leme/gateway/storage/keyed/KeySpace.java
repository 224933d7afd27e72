package io.leme.gateway.storage.keyed;

import io.leme.machinery.meta.WriteGuard;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The operations of a multi-version key-value store that object stores need: reads at any
/// revision, conditional writes of single keys, and an ordered stream of changes. Keys are ASCII
/// text in byte order.
///
/// Failures are [StorageFailure]s.
public interface KeySpace {
    /// A key and its value at one revision.
    ///
    /// @param key complete key
    /// @param value shared, not to be changed
    /// @param modRevision revision of its last change
    @SuppressWarnings("ArrayRecordComponent") // Values pass through; nobody compares entries.
    record Entry(String key, byte[] value, long modRevision) {}

    /// The result of a range read.
    ///
    /// @param revision current revision of the store, also for reads at older revisions
    /// @param entries in key order
    /// @param count number of keys in the range, regardless of the limit
    record Found(long revision, List<Entry> entries, long count) {
        public Found {
            entries = List.copyOf(entries);
        }

        public Optional<Entry> first() {
            return entries.stream().findFirst();
        }
    }

    /// The result of a conditional write.
    sealed interface Attempt {
        /// The write succeeded with this revision.
        record Done(long revision) implements Attempt {}

        /// The key was not in the expected state, or a guard has failed, so nothing was written;
        /// `current` is its actual state.
        record Lost(Optional<Entry> current) implements Attempt {}
    }

    /// A key and its expected modRevision.
    record Version(String key, long modRevision) {}

    /// The result of a create that depends on the version of another key.
    sealed interface Creation {
        /// The key was created with this revision.
        record Done(long revision) implements Creation {}

        /// The key exists already, so nothing was written.
        record Exists(Entry current) implements Creation {}

        /// The other key has another version, or a guard has failed, so nothing was written;
        /// `newer` is the actual state of the other key.
        record Outdated(Optional<Entry> newer) implements Creation {}
    }

    /// @param before value before the change; null if there was none or it is no longer available
    /// @param after value after the change; null for a deletion
    /// @param created whether the key did not exist before
    @SuppressWarnings("ArrayRecordComponent") // Nobody compares changes.
    record KeyChange(
            String key, byte @Nullable [] before, byte @Nullable [] after, boolean created) {}

    /// Receives the changes below a prefix. Calls are made one at a time; they may block, which
    /// slows down only this feed.
    interface Listener {
        /// If not, the feed may leave out [KeyChange#before].
        default boolean needsPreviousValues() {
            return true;
        }

        /// @param changes all that this revision has made below the prefix
        void onRevision(long revision, List<KeyChange> changes) throws InterruptedException;

        /// All changes up to this revision have been delivered.
        void onProgress(long revision) throws InterruptedException;

        /// The feed has ended, because its revisions have been compacted or the store refuses it. A
        /// broken connection does not end it.
        void onEnd(StorageFailure why);
    }

    /// A stream of changes below a prefix.
    interface Feed extends AutoCloseable {
        /// Requests a call of `onProgress`; the request may get lost.
        void requestProgress();

        /// False while the feed is broken, and waits for a store that has a leader.
        default boolean isConnected() {
            return true;
        }

        /// For [KeySpace#continues]; empty if it is not known.
        default String lineage() {
            return "";
        }

        @Override
        void close();
    }

    /// Reads one key through a quorum; the result has at most one entry.
    Found read(String key);

    /// Reads the keys from `from` (inclusive) to `to` (exclusive).
    ///
    /// @param limit maximum number of entries; 0 for all
    /// @param revision revision to read; 0 for the most recent, through a quorum
    Found range(String from, String to, long limit, long revision);

    /// Reads those of a few keys that existed at a revision, in the same order.
    default List<Entry> readAll(List<String> keys, long revision) {
        return keys.stream()
                .flatMap(key -> range(key, key + "\0", 1, revision).entries().stream())
                .toList();
    }

    /// Whether the store has the history from which a feed had come to a revision.
    ///
    /// @param lineage from [Feed#lineage]
    default boolean continues(String prefix, String lineage, long revision) {
        return false;
    }

    /// Writes a value if the key's modRevision is `expected` and all guards hold; 0 requires that
    /// the key does not exist.
    Attempt put(String key, byte[] value, long expected, List<WriteGuard> guards);

    /// Writes a value if the key does not exist, another key has the expected version and all
    /// guards hold, in one transaction.
    Creation create(String key, byte[] value, Version other, List<WriteGuard> guards);

    /// Deletes the key if its modRevision is `expected` and all guards hold.
    Attempt delete(String key, long expected, List<WriteGuard> guards);

    /// Whether requested progress never gets ahead of the delivered changes.
    default boolean supportsProgress() {
        return true;
    }

    /// The same keys with all the history that the store has.
    default KeySpace withoutWindow() {
        return this;
    }

    /// Opens a feed of changes.
    ///
    /// @param after revision after which the feed begins
    Feed feed(String prefix, long after, Listener listener);

    /// The first key after all keys with this prefix. Keys are ASCII, so the last character can be
    /// incremented.
    static String endOfPrefix(String prefix) {
        int last = prefix.length() - 1;
        return prefix.substring(0, last) + (char) (prefix.charAt(last) + 1);
    }
}
