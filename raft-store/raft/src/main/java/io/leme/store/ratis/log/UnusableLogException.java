package io.leme.store.ratis.log;

import io.leme.store.base.DamagedDataException;
import java.io.IOException;

/// The log on disk cannot be used, and a start with it would lose or mix up data. The message tells
/// the operator the reason in one line.
public final class UnusableLogException extends IOException {
    private static final long serialVersionUID = 1L;

    UnusableLogException(String message) {
        super(message);
    }

    /// For a reason that a repair of `part` removes.
    UnusableLogException(DamagedDataException.Part part, String message) {
        super(message, new DamagedDataException(part, message));
    }
}
