package io.leme.store.ratis.peer;

import io.leme.store.error.GrpcCode;
import io.leme.store.ratis.transport.StreamException;

/// A call to another member that got no reply.
public final class PeerUnreachableException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean mayHaveArrived;

    PeerUnreachableException(StreamException why, boolean mayHaveArrived) {
        super(why.description(), why, false, false);
        this.mayHaveArrived = mayHaveArrived;
    }

    /// Whether the member has replied that it can't serve the call, as one of an earlier release
    /// does.
    public boolean isUnserved() {
        return getCause() instanceof StreamException why && why.status() == GrpcCode.UNIMPLEMENTED;
    }

    /// False when the request certainly never left this member.
    public boolean mayHaveArrived() {
        return mayHaveArrived;
    }
}
