package io.leme.store.cli.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.Eventually;
import io.leme.store.archive.bucket.FolderBucket;
import io.leme.store.archive.format.ArchiveKeys;
import io.leme.store.archive.format.Catalog;
import io.leme.store.archive.format.Head;
import io.leme.store.archive.format.Pieces;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// An encrypted archive that members write, with its key, below a directory of a test.
public record ArchiveFolder(Path directory) {
    public static ArchiveFolder in(Path directory) throws IOException {
        Files.writeString(directory.resolve("keys"), "A".repeat(43));
        return new ArchiveFolder(directory);
    }

    /// For members.
    public String urlFlag() {
        return "--archive-url=" + directory.resolve("archive");
    }

    /// For commands.
    public String archiveFlag() {
        return "--archive=" + directory.resolve("archive");
    }

    public String keysFlag() {
        return "--archive-key-file=" + directory.resolve("keys");
    }

    /// Waits for a head that vouches for all writes so far, and names at least so many bases.
    public void awaitHead(int bases) throws IOException {
        long now = System.currentTimeMillis();
        var bucket = new FolderBucket(directory.resolve("archive"));
        var catalog = new Catalog(bucket);
        var pieces = new Pieces(bucket, ArchiveKeys.read(directory.resolve("keys")));
        Eventually.assertEventually(() -> {
            Head head = pieces.readHead(catalog.heads(catalog.timelines().getLast()).getLast());
            assertThat(head.completeMillis()).isGreaterThanOrEqualTo(now);
            assertThat(head.bases()).hasSizeGreaterThanOrEqualTo(bases);
        });
    }
}
