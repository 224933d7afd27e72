package io.leme.launcher.machine;

import io.leme.gateway.server.StartupException;
import io.leme.launcher.flag.SavedFlags;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.launcher.flag.UpSettings;
import io.leme.store.archive.bucket.Bucket;
import io.leme.store.archive.bucket.Buckets;
import io.leme.store.archive.format.ArchiveKeys;
import io.leme.store.archive.format.Catalog;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Refuses an archive from which the cluster could not be restored. Only an encrypted one gets the
/// cluster's keys and settings. One that an earlier release has begun without a key goes on, and is
/// among the [ClusterFindings].
public final class ArchiveCheck {
    static final String URL = "--archive-url";
    static final String KEY = "--archive-key-file";
    private static final String PROBE = "leme-write-test";

    private ArchiveCheck() {}

    /// Checks the flags of a start, before it has written anything.
    ///
    /// @throws StartupException for a new archive without a key
    public static void ofStart(UpSettings settings) throws IOException {
        SavedFlags flags = settings.machine().flags();
        if (!isPlain(flags)) {
            return;
        }
        UpDataDirectory data = settings.data();
        var files = new MachineFiles(data);
        List<SavedFlags> earlier =
                Stream.of(
                                files.read(MachineFiles.FLAGS_IN_FORCE, SavedFlags.class),
                                files.flags(),
                                files.settings().map(MachineFiles.Installed::flags))
                        .flatMap(Optional::stream)
                        .toList();
        if (earlier.stream().anyMatch(each -> isPlain(each) && url(each).equals(url(flags)))) {
            return;
        }
        // The archive may have moved, or its release may have recorded no flags.
        if ((Files.exists(data.store()) || Files.exists(data.members()))
                && earlier.stream().noneMatch(ArchiveCheck::isEncrypted)) {
            try (Bucket bucket = Buckets.openFailingFast(url(flags))) {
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
        boolean stays = url(next).equals(url(current));
        if (isPlain(next) && !(stays && isPlain(current))) {
            throw keyless();
        }
        try {
            if (isEncrypted(next)) {
                var _ = ArchiveKeys.read(data.root().resolve(next.files().getOrDefault(KEY, "")));
            }
            if (isEncrypted(next) && !stays) {
                try (Bucket bucket = Buckets.openFailingFast(url(next))) {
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

    static boolean isPlain(SavedFlags flags) {
        return !url(flags).isEmpty() && !flags.files().containsKey(KEY);
    }

    static boolean isEncrypted(SavedFlags flags) {
        return !url(flags).isEmpty() && flags.files().containsKey(KEY);
    }

    private static String url(SavedFlags flags) {
        return flags.shared().getOrDefault(URL, List.of("")).getLast();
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
