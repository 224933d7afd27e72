package io.leme.store.archive.writer;

import io.leme.store.archive.bucket.Bucket;
import io.leme.store.archive.format.Catalog;
import io.leme.store.archive.format.PieceCipher;
import io.leme.store.archive.format.Pieces;
import io.leme.store.base.Ticker;
import java.util.concurrent.Executor;

/// The dependencies that the parts of the writer share.
///
/// @param background runs one task at a time, away from the thread that writes segments
record ArchiveAccess(
        ArchiveSource source,
        Bucket bucket,
        PieceCipher cipher,
        ArchivePolicy policy,
        ArchiveProgress progress,
        Executor background,
        Ticker ticker) {
    Catalog catalog() {
        return new Catalog(bucket);
    }

    Pieces pieces() {
        return new Pieces(bucket, cipher);
    }

    /// The cluster's time, which names moments. It may jump.
    long nowMillis() {
        return progress.nowMillis();
    }

    /// Monotonic time, which measures all periods and ages.
    long uptimeMillis() {
        return progress.uptimeMillis();
    }
}
