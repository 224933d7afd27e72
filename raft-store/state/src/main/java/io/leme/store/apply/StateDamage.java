package io.leme.store.apply;

import io.leme.store.base.DamagedDataException;
import io.leme.store.mvcc.revision.StatePosition;
import io.leme.store.storage.Backend;
import io.leme.store.storage.BackendFactory;
import io.leme.store.storage.CorruptionException;
import io.leme.store.storage.StorageException;
import io.leme.store.storage.VerificationProgress;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/// Declares a corruption to be damage of this member's own state, as opposed to that of a copy.
///
/// Threads: any.
final class StateDamage {
    private final Consumer<DamagedDataException> listener;
    private final AtomicBoolean reported = new AtomicBoolean();

    StateDamage(Consumer<DamagedDataException> listener) {
        this.listener = listener;
    }

    /// The exception to throw, whose cause is a [DamagedDataException].
    static StorageException of(CorruptionException found) {
        return new StorageException("the state is damaged: " + found.getMessage(), damage(found));
    }

    /// Like [#of], and calls the listener the first time.
    StorageException report(CorruptionException found) {
        if (!reported.getAndSet(true)) {
            listener.accept(damage(found));
        }
        return of(found);
    }

    private static DamagedDataException damage(CorruptionException found) {
        return new DamagedDataException(
                DamagedDataException.Part.STATE, String.valueOf(found.getMessage()), found);
    }

    /// Verifies a checkpoint of `live`, and returns its position.
    static StatePosition verifyCopy(
            Path checkpoint, Backend live, BackendFactory backends, Runnable progress) {
        try (Backend copy = backends.open(checkpoint)) {
            copy.verifyCopy(_ -> progress.run());
            return StatePosition.read(copy);
        } catch (CorruptionException inCopy) {
            // Only the live files show whether this member is damaged, or just the copy.
            live.verify(VerificationProgress.NONE);
            throw inCopy;
        }
    }
}
