package io.leme.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.common.cli.StoreCommands;
import io.leme.common.file.DurableFiles;
import io.leme.fixtures.Eventually;
import io.leme.fixtures.Promised;
import io.leme.launcher.process.RawClient;
import io.leme.machinery.codec.syntax.YamlDocument;
import io.leme.store.archive.bucket.FolderBucket;
import io.leme.store.archive.format.ArchiveKeys;
import io.leme.store.archive.format.Catalog;
import io.leme.store.archive.format.Pieces;
import io.leme.store.cli.snapshot.SnapshotCommands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The archive of `leme up` is looked into, and restored into its data directory.
@Tag("server")
final class UpFromArchiveTest {
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";

    @TempDir private Path folder;

    @Test
    void bothShowTheClusterOfThatMoment() throws Exception {
        Path data = folder.resolve("data");
        Path archive = folder.resolve("archive");
        Path key = Files.writeString(folder.resolve("key"), "A".repeat(43));
        String at = "--at=" + archiveTwoObjects(data, archive, key);

        try (var copy =
                new InProcessCluster(
                        folder.resolve("copy"),
                        "--from=" + archive,
                        "--from-key-file=" + key,
                        at)) {
            assertThat(copy.get(MAPS)).contains("earlier").doesNotContain("later");
        }

        // The second restore must not reuse the revisions of the first.
        String seen = "2";
        for (int round = 0; round < 2; round++) {
            DurableFiles.deleteTree(data.resolve("store"));
            var words =
                    List.of(
                            "restore",
                            "--archive=" + archive,
                            "--archive-key-file=" + key,
                            at,
                            "--up-data-dir=" + data);
            assertThat(SnapshotCommands.run(StoreCommands.SNAPSHOT, words)).isZero();
            try (var restored = new InProcessCluster(data)) {
                create(restored.client(), "afterwards");
                String maps = restored.get(MAPS);
                assertThat(maps).contains("earlier", "afterwards").doesNotContain("later");
                String watch = MAPS + "?watch=1&timeoutSeconds=60&resourceVersion=" + seen;
                assertThat(restored.get(watch)).contains("Expired");
                seen = YamlDocument.strict(maps).at("/metadata/resourceVersion").asText();
            }
        }
    }

    @Test
    void whatIsNoArchiveLeavesNoStore() {
        Path data = folder.resolve("data");

        assertThatThrownBy(() -> new InProcessCluster(data, "--from=" + folder))
                .hasMessage("--from: " + folder + " holds no archive");
        assertThat(data).isDirectoryNotContaining("regex:.*/(store|from-backup).*");
        assertThatThrownBy(() -> new InProcessCluster(data, "--at=10m"))
                .hasMessageContaining("--at needs an archive in --from");
    }

    /// Returns a time between the two.
    private static Instant archiveTwoObjects(Path data, Path archive, Path key) throws Exception {
        try (var cluster =
                new InProcessCluster(
                        data, "--archive-url=" + archive, "--archive-key-file=" + key)) {
            Eventually.assertEventually(
                    () -> assertThat(archive).isDirectoryRecursivelyContaining("glob:**.head"));
            create(cluster.client(), "earlier");
            Instant between = Instant.now();
            Eventually.eventually(() -> System.currentTimeMillis() > between.toEpochMilli());
            create(cluster.client(), "later");
            // A stop waits only two seconds for the archive.
            long written = System.currentTimeMillis();
            Eventually.assertEventually(
                    Promised.ARCHIVE_HEAD,
                    () -> assertThat(completeMillis(archive, key)).isGreaterThan(written));
            return between;
        }
    }

    private static long completeMillis(Path archive, Path key) throws IOException {
        var bucket = new FolderBucket(archive);
        var catalog = new Catalog(bucket);
        var head = catalog.heads(catalog.timelines().getLast()).getLast();
        return new Pieces(bucket, ArchiveKeys.read(key)).readHead(head).completeMillis();
    }

    private static void create(RawClient client, String name) throws Exception {
        client.create(MAPS, "{\"metadata\": {\"name\": \"%s\"}}".formatted(name));
    }
}
