package io.leme.gateway.outbound;

import java.io.IOException;

/// A connection was reset, has fallen silent, or was closed as it was used again. A new one may
/// work, but the server may have acted on the request.
public final class LostConnectionException extends IOException {
    private static final long serialVersionUID = 1L;

    LostConnectionException(String message) {
        super(message);
    }
}
