package io.leme.client.watch;

import io.leme.client.kv.KeyRange;
import java.util.Set;

/// Key range and options of a watcher.
///
/// @param startRevision the first revision to receive; 0 for events from now on
/// @param previous include the key as it was before each change
/// @param progressNotify receive the store's revision periodically while there are no events; the
///   interval is a setting of the server, 10 minutes by default
/// @param fragment let the server split large batches into several messages, which the client joins
///   to complete revisions before it calls the listener; otherwise a batch is one message, whatever
///   its size
/// @param ownStream use a separate stream instead of the one that watchers share
public record WatchRequest(
        KeyRange keys,
        long startRevision,
        boolean previous,
        Set<WatchFilter> filters,
        boolean progressNotify,
        boolean fragment,
        boolean ownStream) {
    public WatchRequest {
        if (startRevision < 0) {
            throw new IllegalArgumentException("startRevision is negative: " + startRevision);
        }
        filters = Set.copyOf(filters);
    }

    /// All events from now on, without previous values, with fragments, on the shared stream.
    public static WatchRequest of(KeyRange keys) {
        return new WatchRequest(keys, 0, false, Set.of(), false, true, false);
    }

    public WatchRequest withStartRevision(long revision) {
        return new WatchRequest(
                keys, revision, previous, filters, progressNotify, fragment, ownStream);
    }

    public WatchRequest withPrevious(boolean newPrevious) {
        return new WatchRequest(
                keys, startRevision, newPrevious, filters, progressNotify, fragment, ownStream);
    }

    public WatchRequest withFilters(WatchFilter... newFilters) {
        return new WatchRequest(
                keys,
                startRevision,
                previous,
                Set.of(newFilters),
                progressNotify,
                fragment,
                ownStream);
    }

    public WatchRequest withProgressNotify(boolean notify) {
        return new WatchRequest(
                keys, startRevision, previous, filters, notify, fragment, ownStream);
    }

    public WatchRequest withFragment(boolean newFragment) {
        return new WatchRequest(
                keys, startRevision, previous, filters, progressNotify, newFragment, ownStream);
    }

    public WatchRequest withOwnStream(boolean own) {
        return new WatchRequest(
                keys, startRevision, previous, filters, progressNotify, fragment, own);
    }
}
