package io.leme.gateway.storage;

import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.NamespacedName;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads the changes of one type from the history of a store, with the states before them. The
/// store sends little more than is read.
///
/// Threads: one at a time.
public interface ChangeFeed extends AutoCloseable {
    /// @param before null for a creation
    /// @param after null for a deletion
    record Change(NamespacedName name, @Nullable ApiObject before, @Nullable ApiObject after) {}

    /// @param changes empty if the type has not changed up to this revision
    record Revision(long number, List<Change> changes) {}

    /// Waits for the first revision after another one.
    ///
    /// @param after at least the revision that was returned last
    /// @return null after the timeout
    /// @throws io.leme.machinery.meta.status.ApiException Expired if the states of that revision
    ///   are compacted or can't be read. After any failure the feed can only be closed.
    @Nullable Revision next(long after, Duration timeout) throws InterruptedException;

    @Override
    void close();
}
