package io.leme.store.archive.writer;

import java.io.IOException;

/// The timeline that the state names must not be continued, because it may hold another history.
final class ForeignTimelineException extends IOException {
    private static final long serialVersionUID = 1L;

    ForeignTimelineException(String why) {
        super(why);
    }
}
