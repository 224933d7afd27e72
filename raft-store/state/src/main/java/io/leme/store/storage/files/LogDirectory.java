package io.leme.store.storage.files;

import io.leme.common.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The place of a member's log: `raft` in the data directory, which with `--wal-dir` is a symbolic
/// link to `raft` in that directory. The link stays when the flag is dropped, so that a member
/// never starts without its log.
///
/// A log is moved in steps of which each is durable before the next: it is copied to `raft.new` in
/// the WAL directory, the original is renamed to `raft.moved`, the copy to `raft`, the link is
/// created, and the original is deleted.
public final class LogDirectory {
    private static final Logger LOG = LoggerFactory.getLogger(LogDirectory.class);
    private static final String NAME = "raft";

    private final Path home;
    private final Path original;

    private LogDirectory(Path dataDirectory) {
        this.home = in(dataDirectory);
        this.original = dataDirectory.resolve(NAME + ".moved");
    }

    /// The path of the log in a data directory or a WAL directory, which need not exist.
    public static Path in(Path directory) {
        return directory.resolve(NAME);
    }

    /// Puts the log of a locked data directory into its place, and returns the path to open.
    ///
    /// @throws IOException when the log is missing, or the WAL directory has another one
    public static Path prepare(Path dataDirectory, Optional<Path> walDirectory) throws IOException {
        LogDirectory log = new LogDirectory(dataDirectory);
        if (walDirectory.isPresent()) {
            log.placeIn(walDirectory.get().toAbsolutePath().normalize());
        } else if (Files.exists(log.original) && !Files.isSymbolicLink(log.home)) {
            DurableFiles.move(log.original, log.home);
        }
        if (Files.isSymbolicLink(log.home) && !Files.exists(log.home)) {
            throw new IOException(
                    "the log of %s is in %s, which does not exist: mount it, or name its new place"
                                    .formatted(dataDirectory, Files.readSymbolicLink(log.home))
                            + " with --wal-dir");
        }
        DurableFiles.deleteTree(log.original);
        DurableFiles.createDirectories(log.home);
        return log.home;
    }

    /// Deletes the log of a locked data directory, wherever it is.
    public static void delete(Path dataDirectory) throws IOException {
        Path home = in(dataDirectory);
        if (Files.exists(home)) {
            DurableFiles.deleteTree(home.toRealPath());
        }
        Files.deleteIfExists(home);
    }

    private void placeIn(Path walDirectory) throws IOException {
        DurableFiles.createDirectories(walDirectory);
        Path target = walDirectory.resolve(NAME);
        if (Files.isSymbolicLink(home)) {
            follow(target);
        } else if (!Files.isSameFile(walDirectory, home.resolveSibling("."))) {
            moveTo(target);
        }
    }

    /// Follows a WAL directory that was moved, or is mounted elsewhere.
    private void follow(Path target) throws IOException {
        if (!Files.exists(home)) {
            if (Files.exists(target)) {
                link(target);
            }
        } else if (!Files.exists(target) || !Files.isSameFile(home, target)) {
            LOG.warn(
                    "--wal-dir: the log stays in {}; to move it, stop the member and move that"
                            + " directory to {}",
                    home.toRealPath(),
                    target);
        }
    }

    private void moveTo(Path target) throws IOException {
        Path copy = target.resolveSibling(NAME + ".new");
        if (!Files.exists(original) || !(Files.exists(copy) || Files.exists(target))) {
            if (Files.exists(original)) {
                DurableFiles.move(original, home);
            }
            requireAbsent(target);
            DurableFiles.createDirectories(home);
            copy(copy);
            DurableFiles.move(home, original);
        }
        if (Files.exists(copy)) {
            DurableFiles.move(copy, target);
        }
        link(target);
    }

    /// The entries of another log would be applied to this state.
    private void requireAbsent(Path target) throws IOException {
        if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException(
                    "--wal-dir: %s is the log of another data directory than %s: delete it, or name"
                                    .formatted(target, home.getParent())
                            + " another directory");
        }
    }

    private void copy(Path copy) throws IOException {
        LOG.info("placing the log in {}", copy.getParent());
        DurableFiles.deleteTree(copy);
        try (Stream<Path> files = Files.walk(home)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(home.relativize(file)));
            }
        }
        DurableFiles.syncTree(copy);
        DurableFiles.sync(copy.resolveSibling("."));
    }

    private void link(Path target) throws IOException {
        Path draft = home.resolveSibling(NAME + ".link");
        Files.deleteIfExists(draft);
        DurableFiles.move(Files.createSymbolicLink(draft, target), home);
    }
}
