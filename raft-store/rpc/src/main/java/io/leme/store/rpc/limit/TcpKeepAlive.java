package io.leme.store.rpc.limit;

import io.netty.channel.ChannelOption;
import io.netty.channel.socket.nio.NioChannelOption;
import java.io.IOException;
import java.net.SocketOption;
import java.nio.channels.SocketChannel;
import java.util.HashMap;
import java.util.Map;

/// Has the kernel probe a silent client after 30 s, as etcd does. By Linux's defaults a client that
/// has vanished would keep its connection and its watchers for more than two hours.
public final class TcpKeepAlive {
    private static final Map<String, Integer> VALUES =
            Map.of("TCP_KEEPIDLE", 30, "TCP_KEEPINTERVAL", 15, "TCP_KEEPCOUNT", 9);

    private TcpKeepAlive() {}

    /// The options for an accepted socket, as far as this platform has them.
    @SuppressWarnings("unchecked") // these options are integers
    public static Map<ChannelOption<Integer>, Integer> options() throws IOException {
        Map<ChannelOption<Integer>, Integer> options = new HashMap<>();
        try (SocketChannel socket = SocketChannel.open()) {
            for (SocketOption<?> option : socket.supportedOptions()) {
                Integer value = VALUES.get(option.name());
                if (value != null) {
                    options.put(NioChannelOption.of((SocketOption<Integer>) option), value);
                }
            }
        }
        return options;
    }
}
