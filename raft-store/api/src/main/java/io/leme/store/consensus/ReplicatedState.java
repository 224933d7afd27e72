package io.leme.store.consensus;

import java.nio.ByteBuffer;
import java.nio.file.Path;

/// The state machine that the log drives. [#apply] and [#advance] are called by one thread, in log
/// order. After an exception from any method but [#checkpoint] and [#receive], the caller ends the
/// process.
public interface ReplicatedState {
    /// The last entry whose effects are in the state. Can be called at any time, also before the
    /// log opens.
    LogPosition applied();

    /// The last entry whose effects survive a crash without the log.
    LogPosition durable();

    /// The past of the state, up to [#applied]. Can be called at any time, and is cheap.
    Lineage lineage();

    /// Applies an entry. An entry at or before [#applied] is skipped.
    ///
    /// @param entry if it gives access to its array, that may be kept and must never change
    void apply(LogPosition position, ByteBuffer entry);

    /// Called for an entry of the log itself (configuration, start of a term), which has no effect
    /// on the state.
    void advance(LogPosition position);

    /// Makes everything durable that is applied at the time of the call, and returns a position
    /// that is not before that. May be called while [#apply] runs, and must not block it.
    LogPosition flush();

    /// Writes a consistent copy (with hard links where possible) to `directory`, which must not
    /// exist, and returns its position. Throws unless the copy matches the checksums from when its
    /// data was written. May be called while [#apply] runs.
    LogPosition checkpoint(Path directory);

    /// The same, and runs `progress` again and again while a large copy is verified.
    default LogPosition checkpoint(Path directory, Runnable progress) {
        return checkpoint(directory);
    }

    /// Takes over a checkpoint of another member that is not behind this state. `directory` is
    /// moved. The state doesn't change before [#replace], but a start after a crash begins with the
    /// checkpoint, so the log may be deleted from here on. May be called while [#apply] runs.
    /// Throws and changes nothing if the checkpoint is damaged.
    void receive(Path directory);

    /// Replaces the whole state by the checkpoint that was received last, atomically even in a
    /// crash.
    void replace();
}
