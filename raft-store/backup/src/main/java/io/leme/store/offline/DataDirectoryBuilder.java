package io.leme.store.offline;

import io.leme.common.file.DurableFiles;
import io.leme.store.apply.OriginRow;
import io.leme.store.apply.StateRestore;
import io.leme.store.config.MemberDirectory;
import io.leme.store.config.StoreSettings;
import io.leme.store.mvcc.hash.StateHash;
import io.leme.store.storage.Backend;
import io.leme.store.storage.BackendFactory;
import io.leme.store.storage.StateFormat;
import io.leme.store.storage.files.StateDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

/// Builds the data directory of an initial member of a new cluster, from the state of a snapshot or
/// of another store. The directories of all initial members must be built from the same state, or
/// they refuse each other ([OriginRow]).
public final class DataDirectoryBuilder {
    private static final String STATE = "state";
    private static final String RAFT = "raft";
    private static final String PARTIAL = "restore.partial";

    /// The entries that a directory may hold and still count as empty. A start that failed may
    /// leave its lock file and self-signed certificates.
    private static final Set<String> IGNORED = Set.of(PARTIAL, "lost+found", "lock", "fixtures");

    private final StoreSettings settings;
    private final BackendFactory backends;
    private final LogInitializer log;

    /// Initializes the Raft log of a member, which begins after its state.
    @FunctionalInterface
    public interface LogInitializer {
        void initialize(Path directory) throws IOException;
    }

    /// The source of the state.
    @FunctionalInterface
    public interface Source {
        /// Writes a state to `directory`, which exists and is empty.
        void fill(Path directory) throws IOException;

        /// The same source, which converts to no later [StateFormat] than this. One that converts
        /// nothing keeps its format.
        default Source upToFormat(int format) {
            return this;
        }
    }

    /// @param settings the member that the directory is for, and its path
    public DataDirectoryBuilder(
            StoreSettings settings, BackendFactory backends, LogInitializer log) {
        this.settings = settings;
        this.backends = backends;
        this.log = log;
    }

    /// Builds the directory completely, or so that no member starts with a part of the state.
    ///
    /// @throws IOException when there is a directory already that is not empty, or the source is
    ///   incomplete
    public StateHash build(Source source, StateRestore restore) throws IOException {
        Path target = target();
        if (Files.exists(target)) {
            // It may be a mount point, which cannot be replaced.
            requireEmpty(target);
            return buildInPlace(source, restore);
        }
        Path partial = target.resolveSibling(target.getFileName() + ".partial");
        DurableFiles.deleteTree(partial);
        try {
            StateHash hash = buildState(partial, source, restore);
            log.initialize(partial.resolve(RAFT));
            MemberDirectory.mark(partial, settings);
            DurableFiles.syncTree(partial);
            DurableFiles.move(partial, target);
            return hash;
        } finally {
            DurableFiles.deleteTree(partial);
        }
    }

    /// Builds the files of a member in a directory that exists, beside those that it holds. The
    /// marker of the member comes last, and an attempt that ended before it may be repeated.
    public StateHash buildInPlace(Source source, StateRestore restore) throws IOException {
        Path target = target();
        Path partial = target.resolve(PARTIAL);
        Path state = target.resolve(STATE);
        if (Files.exists(partial)) {
            DurableFiles.deleteTree(state);
            DurableFiles.sync(target);
            DurableFiles.deleteTree(partial);
        } else if (Files.exists(state)) {
            throw new IOException("data-dir \"" + target + "\" has a state already");
        }
        boolean hadLog = Files.exists(target.resolve(RAFT));
        try {
            StateHash hash = buildState(partial, source, restore);
            DurableFiles.syncTree(partial);
            DurableFiles.move(partial.resolve(STATE), state);
            log.initialize(target.resolve(RAFT));
            MemberDirectory.mark(target, settings);
            Files.delete(partial);
            return hash;
        } finally {
            if (MemberDirectory.owner(target).isEmpty()) {
                if (!hadLog) {
                    DurableFiles.deleteTree(target.resolve(RAFT));
                }
                DurableFiles.deleteTree(state);
                DurableFiles.deleteTree(partial);
            }
        }
    }

    private Path target() {
        return settings.member().dataDirectory().toAbsolutePath().normalize();
    }

    private StateHash buildState(Path root, Source source, StateRestore restore)
            throws IOException {
        Path state = new StateDirectory(root.resolve(STATE)).current();
        DurableFiles.createDirectories(state);
        source.upToFormat(settings.member().maintenance().maxFormat()).fill(state);
        return initialize(state, restore);
    }

    private StateHash initialize(Path state, StateRestore restore) {
        try (Backend backend = backends.openVerified(state)) {
            StateFormat.checkAndWrite(backend);
            restore.run(backend);
            StateHash hash = SnapshotStatus.hash(backend);
            OriginRow.write(backend, hash);
            return hash;
        }
    }

    private static void requireEmpty(Path target) throws IOException {
        if (DurableFiles.children(target).stream()
                .anyMatch(file -> !IGNORED.contains(file.getFileName().toString()))) {
            throw new IOException("data-dir \"" + target + "\" is not empty");
        }
    }
}
