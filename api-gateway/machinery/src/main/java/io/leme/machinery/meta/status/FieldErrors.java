package io.leme.machinery.meta.status;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/// The errors of one validation. The validation is stopped when they reach a limit, which bounds
/// its memory and the time that it spends on messages.
public final class FieldErrors extends AbstractList<FieldError> {
    /// Ends the errors of a validation that was stopped.
    static final FieldError STOPPED =
            new FieldError(
                    FieldError.Type.TOO_MANY, "<nil>", ": further errors were not looked for");

    private static final int MAX_ERRORS = 1000;
    private static final int MAX_CHARS = 256 * 1024;

    private final List<FieldError> errors = new ArrayList<>();
    private long chars;

    private static final class LimitReachedException extends RuntimeException {
        LimitReachedException() {
            super(null, null, false, false);
        }
    }

    private FieldErrors() {}

    /// Runs a validation to its end or to the limit.
    ///
    /// @return a list that the caller may change
    public static List<FieldError> collect(Consumer<List<FieldError>> validation) {
        var collected = new FieldErrors();
        try {
            validation.accept(collected);
        } catch (LimitReachedException _) {
            collected.errors.add(STOPPED);
        }
        return collected.errors;
    }

    /// Removes the errors that the stored object has too. A stopped validation stays a failure,
    /// because the part that it did not reach may have new errors.
    public static void removeKnown(List<FieldError> errors, List<FieldError> ofStored) {
        Set<FieldError> known = new HashSet<>(ofStored);
        known.remove(STOPPED);
        errors.removeIf(known::contains);
    }

    @Override
    public void add(int index, FieldError error) {
        if (errors.size() >= MAX_ERRORS || chars >= MAX_CHARS) {
            throw new LimitReachedException();
        }
        chars += error.field().length() + error.detail().length();
        errors.add(index, error);
    }

    @Override
    public FieldError remove(int index) {
        return errors.remove(index);
    }

    @Override
    public FieldError get(int index) {
        return errors.get(index);
    }

    @Override
    public int size() {
        return errors.size();
    }
}
