package io.leme.store.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// The last usable content of files. Each call checks whether they have changed. While they are
/// unusable each call reads them, because the cause may not show in the attributes that are
/// compared, as with permissions.
///
/// Threads: any.
final class ReloadedFiles<T> implements Supplier<T> {
    private final List<Path> files;
    private final Loader<T> later;
    private final Logger log;
    private List<Optional<Stamp>> stamps;
    private T current;
    private long reloads;

    /// Why the files were refused last, so that it is logged once.
    private String problem = "";

    interface Loader<T> {
        T load() throws IOException;
    }

    /// @param identity differs for a file that was moved here with its old time
    private record Stamp(FileTime modified, long size, @Nullable Object identity) {
        static Optional<Stamp> of(Path file) {
            try {
                var found = Files.readAttributes(file, BasicFileAttributes.class);
                return Optional.of(
                        new Stamp(found.lastModifiedTime(), found.size(), found.fileKey()));
            } catch (IOException missing) {
                return Optional.empty();
            }
        }
    }

    /// @param later may be stricter than `first`, because there is a content to keep
    ReloadedFiles(List<Path> files, Loader<T> first, Loader<T> later, Logger log)
            throws IOException {
        this.files = List.copyOf(files);
        this.later = later;
        this.log = log;
        stamps = files.stream().map(Stamp::of).toList();
        current = first.load();
    }

    @Override
    public synchronized T get() {
        refresh();
        return current;
    }

    synchronized long reloads() {
        refresh();
        return reloads;
    }

    private void refresh() {
        List<Optional<Stamp>> now = files.stream().map(Stamp::of).toList();
        if (now.equals(stamps)) {
            return;
        }
        try {
            current = later.load();
            stamps = now;
            problem = "";
            reloads++;
            log.info("reloaded {}", files.getFirst());
        } catch (IOException unusable) {
            if (!problem.equals(unusable.getMessage())) {
                problem = String.valueOf(unusable.getMessage());
                log.warn("did not reload {}: {}", files.getFirst(), problem);
            }
        }
    }
}
