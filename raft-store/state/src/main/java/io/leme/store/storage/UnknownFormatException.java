package io.leme.store.storage;

/// The state was written by a release that uses another row format.
public final class UnknownFormatException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    UnknownFormatException(long found) {
        super(
                found == StateFormat.UNFINISHED
                        ? "the state is in the middle of a log entry: start its member"
                        : "the state has format %d, and this version of Leme knows formats up to %d"
                                .formatted(found, StateFormat.LATEST));
    }

    /// @param table the name of a table that only a later format has
    public UnknownFormatException(String table) {
        super(
                "the state has the table %s, and this version of Leme knows formats up to %d"
                        .formatted(table, StateFormat.LATEST));
    }
}
