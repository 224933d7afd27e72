package io.leme.store.consensus;

/// This member's part in elections, which it may take only with all that it has ever acknowledged.
///
/// Threads: any. The changes write to disk, and throw [java.io.UncheckedIOException].
public interface Voter {
    /// Whether this member has what it has acknowledged. It votes and campaigns only if `INTACT`.
    enum History {
        /// It has started without data, and does not know yet whether it ever had any.
        UNKNOWN,
        /// It has run before, and has not got back yet what it lost.
        LOST,
        INTACT
    }

    History history();

    /// Ends `UNKNOWN`: a quorum knows of no earlier start of this member.
    void neverRan();

    /// Ends `UNKNOWN`: another member knows of an earlier start of this one.
    void ranBefore();

    /// Ends `LOST`: this member has applied an entry that it has proposed since its start.
    void refilled();

    /// The role, the term and the end of the log, in words for an operator.
    String describe();
}
