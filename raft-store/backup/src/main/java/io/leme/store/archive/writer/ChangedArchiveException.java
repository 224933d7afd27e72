package io.leme.store.archive.writer;

import java.io.IOException;

/// The bucket does not hold what this leader has written: it is another one, or was emptied or put
/// back to an earlier copy. The end of the timeline has to be found again.
final class ChangedArchiveException extends IOException {
    private static final long serialVersionUID = 1L;

    ChangedArchiveException(String why) {
        super(why);
    }
}
