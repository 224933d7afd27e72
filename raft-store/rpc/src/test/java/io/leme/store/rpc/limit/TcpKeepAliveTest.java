package io.leme.store.rpc.limit;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TcpKeepAliveTest {
    @Test
    void aSocketTakesTheTimesOfEtcd() throws IOException {
        try (SocketChannel socket = SocketChannel.open()) {
            var config = new NioSocketChannel(socket).config();
            var options = TcpKeepAlive.options();

            assertThat(config.setOptions(Map.copyOf(options))).isTrue();
            assertThat(
                            options.keySet().stream()
                                    .map(option -> option.name() + "=" + config.getOption(option)))
                    .containsExactlyInAnyOrder(
                            "TCP_KEEPIDLE=30", "TCP_KEEPINTERVAL=15", "TCP_KEEPCOUNT=9");
        }
    }
}
