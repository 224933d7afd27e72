package io.leme.store.follow;

import io.grpc.StatusRuntimeException;
import io.leme.store.error.StoreErrorException;
import io.leme.store.rpc.MemberConnection;

/// Says why a standby can't go on, in words for an operator.
sealed class FollowException extends RuntimeException {
    FollowException(String message) {
        super(message, null, false, false);
    }

    /// The source does not continue the history of the standby.
    static sealed class Diverged extends FollowException {
        Diverged(String message) {
            super(message);
        }
    }

    /// The source has compacted what would show whether it continues that history.
    static final class Compacted extends Diverged {
        Compacted(long revision) {
            super("the source has compacted its history past revision " + revision);
        }
    }

    /// The source was followed up to a revision at which its keys differ, so one side is damaged.
    static final class Damaged extends Diverged {
        Damaged(String message) {
            super(message);
        }
    }

    /// One line for any failure of a call to the source or to the log.
    static String describe(Throwable failure) {
        if (failure instanceof StatusRuntimeException call) {
            return MemberConnection.describe(call);
        }
        boolean expected =
                failure instanceof FollowException || failure instanceof StoreErrorException;
        return expected ? String.valueOf(failure.getMessage()) : failure.toString();
    }
}
