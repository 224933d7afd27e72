package io.leme.gateway.outbound;

import java.util.function.Consumer;

/// Is told of each dial through an [EgressProxy].
@FunctionalInterface
public interface DialObserver {
    DialObserver NONE = (_, _) -> _ -> {};

    /// How far a dial has come.
    enum Stage {
        /// Connecting to the proxy.
        CONNECT,
        /// Waiting for the proxy to reach the target.
        PROXY,
        DONE
    }

    /// @param protocol `http_connect` or `grpc`
    /// @param transport `tcp` or `uds`
    /// @return receives the stage at which the dial ends
    Consumer<Stage> started(String protocol, String transport);
}
