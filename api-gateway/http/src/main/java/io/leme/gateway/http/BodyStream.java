package io.leme.gateway.http;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The body of a request that can also be read while it arrives, as that of a gRPC stream. A
/// handler reads it either whole or in parts.
public interface BodyStream extends Supplier<byte[]> {
    /// Like [#get], with a lower limit.
    byte[] get(int maxBytes);

    /// Waits for the next part, which is not charged to the request.
    ///
    /// @return null at the end
    /// @throws io.leme.machinery.meta.status.ApiException if the client has aborted the request
    byte @Nullable [] nextPart() throws InterruptedException;
}
