package io.leme.client.error;

/// Classes of failures by how a caller can react to them.
public enum ErrorFamily {
    /// The store rejected the request, and nothing changed. The same request will fail again.
    REJECTED,

    /// Nothing changed, and the same request may succeed later: no member was reachable, there was
    /// no leader, or the response to a read was lost. Reads have already been retried until the
    /// request timeout.
    NOT_NOW,

    /// A write was sent and its response is missing: it may have been applied, may still be
    /// applied, or never. The client has not sent it again. Read the key before deciding.
    UNKNOWN_OUTCOME,

    /// Neither waiting nor another request helps: the client is closed, its libraries do not fit
    /// together, or the cluster reports corrupt data.
    BROKEN
}
