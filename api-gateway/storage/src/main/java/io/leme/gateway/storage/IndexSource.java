package io.leme.gateway.storage;

import io.leme.machinery.codec.ApiObject;
import java.util.List;
import java.util.function.Supplier;

/// What the index of a large type needs from the store. Values that can't be read come as
/// placeholders. Failures are those of an [ObjectStore].
public interface IndexSource {
    /// Objects that follow each other.
    ///
    /// @param revision at which they were read
    /// @param next the path at which the following chunk begins
    /// @param remaining number of keys from there on
    /// @param objects decodes them, which is most of the work, on any thread
    record Chunk(long revision, String next, long remaining, Supplier<List<ApiObject>> objects) {}

    /// Reads the chunks of the type from a path on, each at the newest revision, so that no
    /// compaction can end the scan.
    Supplier<Chunk> scan(String from);

    /// The number of keys of the type at a revision.
    long count(long revision);

    /// Those of some objects that existed at a revision, in the same order.
    ///
    /// @param paths of at most [#MAX_READ] objects
    List<ApiObject> read(List<String> paths, long revision);

    /// The default of the store's `--max-txn-ops`.
    int MAX_READ = 128;

    /// Like [ObjectStore#follow], with the state before each change.
    ObjectWatch follow(long revision);

    /// Whether the store has the history from which a watch had come to a revision.
    ///
    /// @param lineage from [ObjectWatch#lineage]
    boolean continues(String lineage, long revision);

    /// Encrypts a secret of the index like the values of the type.
    ValueTransformer transformer();
}
