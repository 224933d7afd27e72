package io.leme.store.storage.files;

import io.leme.common.file.DurableFiles;
import java.nio.file.Files;
import java.nio.file.Path;

/// The directory of a member's state. It holds the backend in `current`, and lets another one
/// replace it.
///
/// A replacement is moved in as `incoming`, then `current` is renamed to `outgoing`, and `incoming`
/// to `current`. Each rename is made durable before the next one. [#recover] completes what a crash
/// has interrupted, so that a complete state is opened:
/// - `current` and `incoming`: both are complete. The caller decides which one to use, and calls
///   [#swap] or [#drop].
/// - `incoming` alone or with `outgoing`: the new state becomes the current one.
/// - `outgoing` with `current`: the replacement was complete; `outgoing` is deleted.
public final class StateDirectory {
    private final Path root;

    public StateDirectory(Path root) {
        this.root = root;
    }

    /// The directory of the current backend.
    public Path current() {
        return root.resolve("current");
    }

    private Path outgoing() {
        return root.resolve("outgoing");
    }

    /// Completes a replacement that was interrupted by a crash. Must be called before the backend
    /// is opened.
    ///
    /// @return whether a replacement was received that was neither swapped in nor dropped
    public boolean recover() {
        DurableFiles.createDirectories(root);
        if (!Files.exists(current())) {
            if (Files.exists(received())) {
                DurableFiles.move(received(), current());
            } else if (Files.exists(outgoing())) {
                DurableFiles.move(outgoing(), current());
            }
        }
        DurableFiles.deleteTree(outgoing());
        return Files.exists(received());
    }

    /// Moves in `replacement`, a complete backend on the same file system, and makes it durable.
    /// The current backend may still be open and does not change.
    public void receive(Path replacement) {
        if (Files.exists(received())) {
            drop();
        }
        DurableFiles.syncTree(replacement);
        DurableFiles.move(replacement, received());
    }

    /// The directory of the received replacement.
    public Path received() {
        return root.resolve("incoming");
    }

    /// Deletes the received replacement.
    public void drop() {
        DurableFiles.deleteTree(outgoing());
        DurableFiles.move(received(), outgoing());
        DurableFiles.deleteTree(outgoing());
    }

    /// Replaces a damaged backend, which is closed, and keeps it as `damaged` in place of an
    /// earlier one.
    public void replaceDamaged(Path replacement) {
        DurableFiles.createDirectories(root);
        receive(replacement);
        if (Files.exists(current())) {
            Path aside = root.resolve("damaged");
            DurableFiles.deleteTree(aside);
            DurableFiles.move(current(), aside);
        }
        swap();
    }

    /// Replaces the current backend, which must be closed, with the received one.
    public void swap() {
        DurableFiles.syncTree(received());
        DurableFiles.deleteTree(outgoing());
        if (Files.exists(current())) {
            DurableFiles.move(current(), outgoing());
        }
        DurableFiles.move(received(), current());
        DurableFiles.deleteTree(outgoing());
    }
}
