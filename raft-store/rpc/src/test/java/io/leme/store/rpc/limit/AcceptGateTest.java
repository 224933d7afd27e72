package io.leme.store.rpc.limit;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class AcceptGateTest {
    @Test
    void socketsAcceptNoMoreUntilAConnectionHasClosed() {
        var limit = new ConnectionLimit(3, 0);
        var socket = new EmbeddedChannel();
        var other = new EmbeddedChannel();
        limit.guard(socket);
        limit.guard(other);
        List<EmbeddedChannel> accepted = new ArrayList<>();

        while (socket.config().isAutoRead() && accepted.size() < 1000) {
            accepted.add(new EmbeddedChannel());
            socket.writeInbound(accepted.getLast());
        }
        other.writeInbound(new EmbeddedChannel());
        assertThat(accepted)
                .hasSize(3 + ConnectionLimit.MAX_SURPLUS + ConnectionLimit.MAX_IN_TRANSIT);

        for (EmbeddedChannel connection : accepted.subList(0, 2)) {
            assertThat(List.of(socket, other)).noneMatch(each -> each.config().isAutoRead());
            var _ = connection.pipeline().close();
            connection.runPendingTasks();
            socket.runPendingTasks();
        }
        assertThat(List.of(socket, other)).allMatch(each -> each.config().isAutoRead());
    }
}
