package io.leme.gateway.storage;

import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiStatus;
import org.jspecify.annotations.Nullable;

/// A message of a watch: a change, a bookmark or its end.
public sealed interface WatchSignal {
    /// The type of a change, as seen through the selection of the watch.
    enum ChangeType {
        ADDED,
        MODIFIED,
        DELETED
    }

    /// An object changed.
    ///
    /// @param object new state; for DELETED the last state, with the revision of the deletion
    /// @param previous the state that a MODIFIED replaces, if it is known. Reading its text may
    ///   block.
    record Changed(ChangeType type, ApiObject object, @Nullable ApiObject previous)
            implements WatchSignal {
        public Changed(ChangeType type, ApiObject object) {
            this(type, object, null);
        }
    }

    /// All events up to this revision have been delivered.
    ///
    /// @param initialEventsEnd whether the bookmark marks the end of the initial state
    record Bookmark(long resourceVersion, boolean initialEventsEnd) implements WatchSignal {}

    /// The watch has failed; the client receives the status as an ERROR event. No signal follows.
    record Failed(ApiStatus status) implements WatchSignal {
        /// The revisions so far belong to another history than the store has now.
        public static final ApiStatus OTHER_PAST =
                ApiErrors.expired("too old resource version: the store has gone back").status();
    }

    /// The watch has ended without an error: its lifetime is over, or it was closed. No signal
    /// follows.
    record Ended() implements WatchSignal {}
}
