package io.leme.gateway.outbound;

import java.util.Map;

/// The HTTP/2 settings that Kubernetes reads from environment variables.
///
/// @param readIdleSeconds of silence before a ping; 0 for no pings
/// @param pingTimeoutSeconds without its answer before the connection counts as lost
record Http2Options(boolean enabled, int readIdleSeconds, int pingTimeoutSeconds) {
    static Http2Options of(Map<String, String> environment) {
        String idle = environment.getOrDefault("HTTP2_READ_IDLE_TIMEOUT_SECONDS", "");
        String ping = environment.getOrDefault("HTTP2_PING_TIMEOUT_SECONDS", "");
        return new Http2Options(
                environment.getOrDefault("DISABLE_HTTP2", "").isEmpty(),
                idle.matches("\\d{1,9}") ? Integer.parseInt(idle) : 30,
                ping.matches("[1-9]\\d{0,8}") ? Integer.parseInt(ping) : 15);
    }
}
