package io.leme.store.base;

import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A file of this member no longer has what was written to it: a checksum fails, a sector is
/// unreadable, or the file is cut short or missing. A member that halts or cannot start with this
/// among the causes is repaired.
///
/// Another I/O error is no such evidence, and neither is damage in a copy from elsewhere.
public final class DamagedDataException extends IOException {
    private static final long serialVersionUID = 1L;
    private static final int MAX_CAUSES = 32;

    /// The parts of a member's data that are repaired separately.
    public enum Part {
        STATE,
        /// The entries, with the term, the vote and the configuration.
        LOG
    }

    private final Part part;

    /// @param message names the file and what is wrong with it, in one line
    public DamagedDataException(Part part, String message) {
        this(part, message, null);
    }

    public DamagedDataException(Part part, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.part = part;
    }

    /// The first of `failure` and its causes that reports damage.
    public static Optional<DamagedDataException> in(Throwable failure) {
        Throwable cause = failure;
        for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++) {
            if (cause instanceof DamagedDataException damage) {
                return Optional.of(damage);
            }
            cause = cause.getCause();
        }
        return Optional.empty();
    }

    public Part part() {
        return part;
    }
}
