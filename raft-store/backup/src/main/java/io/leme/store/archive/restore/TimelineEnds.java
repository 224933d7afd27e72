package io.leme.store.archive.restore;

import io.leme.common.file.DurableFiles;
import io.leme.store.archive.format.Timeline;
import io.leme.store.base.Bytes;
import io.leme.store.mvcc.range.KeyReader;
import io.leme.store.storage.Backend;
import io.leme.store.storage.BackendFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Reads what an archive knows after the moment of a restore.
///
/// @param work a directory that does not exist, for one state at a time
public record TimelineEnds(
        String url, Optional<Path> keyFile, Path work, BackendFactory backends, RestoreLog log) {

    /// The last values of some keys in each timeline that reaches beyond a moment, oldest first.
    ///
    /// @param time of the moment; empty for the end of `timeline`
    public List<Map<String, byte[]>> after(
            Optional<Instant> time, Optional<String> timeline, List<String> keys)
            throws IOException {
        List<TimelineContents> all = new ArrayList<>();
        try (ArchiveReader archive = ArchiveReader.open(url, keyFile, Optional.empty())) {
            for (Timeline each : archive.timelines()) {
                all.add(archive.contents(each));
            }
        }
        all.removeIf(each -> each.bases().isEmpty());
        long millis = time.map(Instant::toEpochMilli).orElse(Long.MAX_VALUE);
        for (TimelineContents each : all) {
            if (timeline.equals(Optional.of(each.timeline().toString()))) {
                millis = Math.min(millis, each.endMillis());
            }
        }
        List<Map<String, byte[]>> ends = new ArrayList<>();
        for (TimelineContents each : all) {
            if (each.endMillis() >= millis || all.stream().noneMatch(each::isFollowedBy)) {
                ends.add(endOf(each.timeline(), keys));
            }
        }
        return ends;
    }

    private Map<String, byte[]> endOf(Timeline timeline, List<String> keys) throws IOException {
        Map<String, byte[]> values = new HashMap<>();
        try (var archive = ArchiveReader.open(url, keyFile, Optional.of(timeline.toString()))) {
            new PointInTimeRestore(archive, new RestorePoint.End(), backends, log)
                    .fill(Files.createDirectory(work));
            try (Backend state = backends.open(work)) {
                for (String key : keys) {
                    Optional.ofNullable(new KeyReader(state).latest(Bytes.utf8(key)))
                            .ifPresent(version -> values.put(key, version.value().toArray()));
                }
            }
        } finally {
            DurableFiles.deleteTree(work);
        }
        return values;
    }
}
