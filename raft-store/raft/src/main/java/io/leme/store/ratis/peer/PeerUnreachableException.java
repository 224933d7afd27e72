package io.leme.store.ratis.peer;

import io.leme.store.ratis.transport.StreamException;

/// A call to another member that got no reply.
public final class PeerUnreachableException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean mayHaveArrived;

    PeerUnreachableException(StreamException why, boolean mayHaveArrived) {
        super(why.description(), why, false, false);
        this.mayHaveArrived = mayHaveArrived;
    }

    /// False when the request certainly never left this member.
    public boolean mayHaveArrived() {
        return mayHaveArrived;
    }
}
