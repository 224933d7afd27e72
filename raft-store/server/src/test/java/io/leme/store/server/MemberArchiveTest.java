package io.leme.store.server;

import static io.leme.fixtures.Eventually.assertEventually;
import static io.leme.store.StoreCalls.putRequest;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.ManagedChannel;
import io.leme.fixtures.SourceTree;
import io.leme.store.MetricNames;
import io.leme.store.RunningStore;
import io.leme.store.apply.Applier;
import io.leme.store.apply.ApplyObserver;
import io.leme.store.archive.bucket.FolderBucket;
import io.leme.store.archive.format.ArchiveKeys;
import io.leme.store.archive.format.Catalog;
import io.leme.store.archive.format.Head;
import io.leme.store.archive.format.LogSegment;
import io.leme.store.archive.format.Pieces;
import io.leme.store.archive.format.Timeline;
import io.leme.store.config.ArchiveSettings;
import io.leme.store.config.InvalidSettingsException;
import io.leme.store.config.SettingsFixture;
import io.leme.store.consensus.LogPosition;
import io.leme.store.storage.files.StateDirectory;
import io.leme.store.storage.rocksdb.RocksBackend;
import io.leme.wire.rpc.KVGrpc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("server")
final class MemberArchiveTest {
    @TempDir private Path directory;

    @Test
    void aMemberOutlastsAnOutageAndARestartAndLeavesItsTimelineWhenForcedToBeNew()
            throws Exception {
        Path folder = directory.resolve("archive");
        Path keyFile = Files.writeString(directory.resolve("key"), "A".repeat(43) + "=");
        String url = "--archive-url=" + folder;
        String key = "--archive-key-file=" + keyFile;
        var catalog = new Catalog(new FolderBucket(folder));
        var pieces = new Pieces(new FolderBucket(folder), ArchiveKeys.read(keyFile));

        try (var store = RunningStore.start(directory, "http", url, key)) {
            assertEventually(
                    () -> assertThat(metric(store, "complete_timestamp_seconds")).isPositive());
            theReleaseNamesOnlyMetricsOf(store);
            put(store);
        }
        Path away = Files.move(folder, directory.resolve("away"));
        Files.createFile(folder);
        try (var store = RunningStore.start(directory, "http", url, key)) {
            put(store);
            assertEventually(() -> assertThat(metric(store, "failures_total")).isPositive());
        }
        Files.move(away, folder, StandardCopyOption.REPLACE_EXISTING);
        double healed = System.currentTimeMillis() / 1e3;
        try (var store = RunningStore.start(directory, "http", url, key)) {
            assertEventually(() ->
                    assertThat(metric(store, "complete_timestamp_seconds")).isGreaterThan(healed));
        }

        assertThat(catalog.timelines()).hasSize(1);
        Timeline timeline = catalog.timelines().getFirst();
        assertThat(replayedRevision(catalog, pieces, timeline)).isEqualTo(3);

        try (var _ = RunningStore.start(directory, "http", url, key, "--force-new-cluster")) {
            assertEventually(() -> assertThat(catalog.timelines()).hasSize(2));
        }
    }

    @Test
    void aBadUrlOrKeyStopsTheStartBeforeADirectoryIsMade() {
        assertThatThrownBy(
                        () -> RunningStore.start(directory, "http", "--archive-url=ftp://host/a"))
                .isInstanceOf(InvalidSettingsException.class)
                .hasMessageContaining("--archive-url: expected a folder");
        assertThatThrownBy(() ->
                        RunningStore.start(
                                directory,
                                "http",
                                "--archive-url=" + directory.resolve("a"),
                                "--archive-key-file=" + directory))
                .isInstanceOf(InvalidSettingsException.class)
                .hasMessageContaining("--archive-key-file: " + directory);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void durationsMayHaveDaysAndAreChecked() {
        assertThat(
                        SettingsFixture.parse("--archive-url=a", "--archive-base-interval=90m")
                                .member()
                                .archive())
                .contains(
                        new ArchiveSettings(
                                "a", Duration.ofDays(7), Duration.ofMinutes(90), Optional.empty()));
        assertThatThrownBy(() ->
                        SettingsFixture.parse(
                                "--archive-url=a",
                                "--archive-retention=week",
                                "--archive-base-interval=0"))
                .hasMessageContaining("--archive-retention: 'week' is not a duration")
                .hasMessageContaining("--archive-base-interval: '0' is less than 1s");
        assertThat(SettingsFixture.parse("--archive-key-file=k").warnings())
                .anyMatch(line -> line.contains("there is no --archive-url"));
    }

    private long replayedRevision(Catalog catalog, Pieces pieces, Timeline timeline)
            throws IOException {
        Head head = pieces.readHead(catalog.heads(timeline).getLast());
        assertThat(head.gaps()).isEmpty();
        Path root = directory.resolve("replayed");
        LogPosition base =
                pieces.unpackBase(
                        head.bases().getFirst(),
                        Files.createDirectories(new StateDirectory(root).current()));
        try (var state = new Applier(root, RocksBackend::open, ApplyObserver.NONE)) {
            catalog.segmentsAfter(
                    timeline,
                    base.index(),
                    name -> {
                        LogSegment segment = pieces.readSegment(name);
                        assertThat(segment.previous()).isEqualTo(state.applied());
                        segment.entries().forEach(entry -> entry.applyTo(state));
                        return true;
                    });
            assertThat(state.applied().index()).isGreaterThanOrEqualTo(head.end().index());
            return state.revision();
        }
    }

    private static void theReleaseNamesOnlyMetricsOf(RunningStore store) throws Exception {
        Path share = SourceTree.path("config/release/share");
        for (String file : List.of("prometheus/leme.rules.yml", "grafana/leme.json")) {
            assertThat(
                            Pattern.compile("leme_archive_\\w+")
                                    .matcher(Files.readString(share.resolve(file)))
                                    .results())
                    .map(found -> found.group())
                    .isNotEmpty()
                    .isSubsetOf(MetricNames.on(store.get("/metrics")));
        }
    }

    private static double metric(RunningStore store, String name) throws Exception {
        Matcher value =
                Pattern.compile("(?m)^leme_archive_" + name + " (.*)")
                        .matcher(store.get("/metrics"));
        assertThat(value.find()).isTrue();
        return Double.parseDouble(value.group(1));
    }

    private static void put(RunningStore store) {
        ManagedChannel channel = store.inProcessChannel("test");
        var _ = KVGrpc.newBlockingStub(channel).put(putRequest("key", ""));
    }
}
