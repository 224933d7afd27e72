package io.leme.launcher.flag;

import java.util.List;
import java.util.stream.Stream;

/// The settings that `leme up` and `leme gateway` make of their flags.
public final class ParsedFlags {
    private ParsedFlags() {}

    public static UpSettings up(String... flags) {
        return UpSettings.of(UpSettings.commandLine(List.of(flags)));
    }

    public static GatewaySettings gateway(String... flags) {
        return GatewaySettings.of(GatewaySettings.commandLine(List.of(flags)));
    }

    /// Adds `--etcd-servers`, which every gateway needs.
    static GatewaySettings gatewayWithStore(String... flags) {
        Stream<String> store = Stream.of("--etcd-servers=http://127.0.0.1:1");
        return gateway(Stream.concat(Stream.of(flags), store).toArray(String[]::new));
    }
}
