package io.leme.store.apply;

import io.leme.store.mvcc.revision.StatePosition;
import io.leme.store.storage.Backend;
import io.leme.store.storage.BackendFactory;
import io.leme.store.storage.CorruptionException;
import io.leme.store.storage.SplitBatch;
import io.leme.store.storage.StateFormat;
import io.leme.store.storage.VerificationProgress;
import io.leme.store.storage.files.StateDirectory;
import java.nio.file.Path;
import java.util.function.LongSupplier;

/// Opens the state of a member at its start, also after a crash while it was being replaced.
final class StateRecovery {

    private StateRecovery() {}

    /// @throws io.leme.store.storage.UnknownFormatException when this release cannot read the state
    static Backend open(StateDirectory directory, BackendFactory backends) {
        try {
            return recover(directory, backends);
        } catch (CorruptionException found) {
            throw StateDamage.of(found);
        }
    }

    private static Backend recover(StateDirectory directory, BackendFactory backends) {
        if (directory.recover()) {
            chooseState(directory, backends);
        }
        Backend opened = backends.open(directory.current());
        try {
            if (opened.sizeBytes() < backends.verifiedAtStartBytes()) {
                opened.verify(VerificationProgress.NONE);
            }
            SplitBatch.rollBack(opened);
            StateFormat.checkAndWrite(opened);
            return opened;
        } catch (RuntimeException failure) {
            try (opened) {
                throw failure;
            }
        }
    }

    /// Chooses between the current state and a received copy that did not replace it before a
    /// crash. The newer one is used, because the log may have been deleted for the copy. The
    /// current state is newer if it went on after a copy that was not needed in the end.
    private static void chooseState(StateDirectory directory, BackendFactory backends) {
        if (appliedIn(directory.received(), backends) > appliedIn(directory.current(), backends)) {
            backends.openVerified(directory.received()).close();
            directory.swap();
        } else {
            directory.drop();
        }
    }

    /// Also verifies the replacement, before the current state is given up.
    static void requireNewer(Path replacement, LongSupplier appliedIndex, BackendFactory backends) {
        long offered = appliedIn(replacement, backends::openVerified);
        long applied = appliedIndex.getAsLong();
        if (offered < applied) {
            throw new IllegalArgumentException(
                    "state at entry %d would replace state at entry %d"
                            .formatted(offered, applied));
        }
    }

    /// The applied index of a state that is not open.
    static long appliedIn(Path state, BackendFactory backends) {
        try (Backend opened = backends.open(state)) {
            SplitBatch.rollBack(opened);
            StateFormat.check(opened);
            return StatePosition.read(opened).appliedIndex();
        }
    }
}
