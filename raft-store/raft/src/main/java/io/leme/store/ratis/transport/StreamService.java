package io.leme.store.ratis.transport;

import java.util.Optional;

/// Serves the calls of other members. Runs on the event loop.
@FunctionalInterface
public interface StreamService {
    /// @param method gRPC's path: `/service/method`
    /// @param caller the member id that the caller has named, in hexadecimal digits
    /// @throws StreamException to refuse the call
    StreamListener accept(String method, Optional<String> caller, PeerStream stream);
}
