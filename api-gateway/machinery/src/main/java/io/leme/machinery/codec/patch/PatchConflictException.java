package io.leme.machinery.codec.patch;

/// A well-formed patch can't be applied to the object: a test failed, or a path does not exist.
public final class PatchConflictException extends RuntimeException {
    private final boolean failedTest;

    public PatchConflictException(String message) {
        this(message, false);
    }

    private PatchConflictException(String message, boolean failedTest) {
        super(message, null, false, false);
        this.failedTest = failedTest;
    }

    static PatchConflictException failedTest(JsonPointer path) {
        return new PatchConflictException("testing value " + path + " failed", true);
    }

    /// Whether a `test` found another value. One whose path can't be followed does not count.
    public boolean isFailedTest() {
        return failedTest;
    }

    /// The reason; never null.
    public String text() {
        return String.valueOf(getMessage());
    }
}
