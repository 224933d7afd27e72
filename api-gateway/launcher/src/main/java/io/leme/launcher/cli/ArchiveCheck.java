package io.leme.launcher.cli;

import io.leme.gateway.server.StartupException;
import io.leme.launcher.flag.SavedFlags;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.launcher.flag.UpSettings;
import io.leme.launcher.machine.MachineFiles;
import io.leme.store.archive.bucket.Bucket;
import io.leme.store.archive.bucket.Buckets;
import io.leme.store.archive.format.ArchiveKeys;
import io.leme.store.archive.format.Catalog;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.util.List;

/// Refuses an archive from which the cluster could not be restored. Only an encrypted one gets the
/// cluster's keys and settings. One that an earlier release has begun without a key goes on, and is
/// a problem in `leme status`.
final class ArchiveCheck {
    private static final String URL = SavedFlags.ARCHIVE_URL;
    private static final String KEY = SavedFlags.ARCHIVE_KEY;
    private static final String PROBE = "leme-write-test";

    private ArchiveCheck() {}

    /// Checks the flags of a start, before it has written anything.
    ///
    /// @throws StartupException for a new archive without a key
    static void ofStart(UpSettings settings) throws IOException {
        SavedFlags flags = settings.machine().flags();
        if (!flags.hasPlainArchive()) {
            return;
        }
        UpDataDirectory data = settings.data();
        List<SavedFlags> earlier = new MachineFiles(data).recordedFlags();
        if (earlier.stream()
                .anyMatch(each ->
                        each.hasPlainArchive() && each.archiveUrl().equals(flags.archiveUrl()))) {
            return;
        }
        // The archive may have moved, or its release may have recorded no flags.
        if ((Files.exists(data.store()) || Files.exists(data.members()))
                && earlier.stream().noneMatch(SavedFlags::hasEncryptedArchive)) {
            try (Bucket bucket = Buckets.openFailingFast(flags.archiveUrl())) {
                if (!new Catalog(bucket).timelines().isEmpty()) {
                    return;
                }
            } catch (IllegalArgumentException malformed) {
                throw new StartupException(URL + ": " + malformed.getMessage(), malformed);
            }
        }
        throw keyless();
    }

    /// Checks a change of the settings. It leaves an archive alone that stays as it is, so that an
    /// outage of that one blocks no other change.
    ///
    /// @throws StartupException with what is wrong
    static void ofChange(SavedFlags current, SavedFlags next, UpDataDirectory data) {
        boolean stays = next.archiveUrl().equals(current.archiveUrl());
        if (next.hasPlainArchive() && !(stays && current.hasPlainArchive())) {
            throw keyless();
        }
        try {
            if (next.hasEncryptedArchive()) {
                var _ = ArchiveKeys.read(data.root().resolve(next.files().getOrDefault(KEY, "")));
            }
            if (next.hasEncryptedArchive() && !stays) {
                try (Bucket bucket = Buckets.openFailingFast(next.archiveUrl())) {
                    bucket.put(PROBE, _ -> {});
                    bucket.delete(List.of(PROBE));
                }
            }
        } catch (IOException | IllegalArgumentException unusable) {
            throw new StartupException(
                    "the archive can't be written: "
                            + (unusable instanceof AccessDeniedException
                                    ? "no permission for "
                                    : "")
                            + unusable.getMessage(),
                    unusable);
        }
    }

    private static StartupException keyless() {
        return new StartupException(
                """
                %s needs %s: without it, the archive shows all data and lacks the cluster's keys, \
                so 'leme restore' can't use it. Make the file with 'openssl rand -base64 32', and \
                keep a copy elsewhere\
                """
                        .formatted(URL, KEY));
    }
}
