package io.leme.gateway.outbound;

import java.io.IOException;

/// A connection was reset, timed out, or was closed while being reused. A retry may succeed, but
/// the server may have processed the request.
public final class LostConnectionException extends IOException {
    private static final long serialVersionUID = 1L;

    LostConnectionException(String message) {
        super(message);
    }
}
