package io.leme.bench.verify.gateway;

import java.util.Map;

/// A request for config maps, and its answer.
///
/// @param version of the written object or of the list; 0 for other answers
/// @param read the objects that a get or a list has returned
record ConfigMapCall(
        String gateway,
        Intent intent,
        long invoked,
        long returned,
        Answer answer,
        long version,
        Map<String, ConfigMapState> read) {
    /// Gets and lists have no resourceVersion, so they are consistent.
    enum Verb {
        CREATE,
        UPDATE,
        DELETE,
        GET,
        LIST;

        boolean reads() {
            return this == GET || this == LIST;
        }
    }

    /// @param expected the resourceVersion that an update or a deletion requires
    /// @param value what a create or an update writes
    record Intent(Verb verb, String name, long expected, String value) {}

    enum Answer {
        OK,
        CONFLICT,
        ALREADY_EXISTS,
        NOT_FOUND,
        /// The gateway has said that nothing was changed.
        REFUSED,
        UNKNOWN
    }

    ConfigMapCall with(Intent otherIntent, Answer otherAnswer) {
        return new ConfigMapCall(
                gateway, otherIntent, invoked, returned, otherAnswer, version, read);
    }
}
