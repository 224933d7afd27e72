package io.leme.store.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.protobuf.services.HealthStatusManager;
import io.leme.store.consensus.Health.Part;
import io.leme.store.consensus.Health.Verdict;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ClientDrainTest {
    private static final Verdict ASIDE =
            new Verdict(Optional.of(Part.LOG), Optional.empty(), true, Set.of(), true);

    private final List<String> events = new ArrayList<>();
    private EmbeddedChannel connection = new EmbeddedChannel(new EndlessCall());
    private boolean leads;
    private final ClientDrain drain =
            new ClientDrain(
                    () -> List.of(connection),
                    () -> events.add("streams end"),
                    () -> leads,
                    new HealthStatusManager());

    @Test
    void callsInFlightGetASecondAndLaterOnesAreNotAborted() {
        run(2);
        assertThat(events).containsExactly("GOAWAY", "streams end");
        assertThat(connection.isOpen()).isTrue();
        run(1);
        assertThat(connection.isOpen()).isFalse();

        connection = new EmbeddedChannel(new EndlessCall());
        events.clear();
        run(15);
        assertThat(events).containsExactly("GOAWAY", "streams end");
        assertThat(connection.isOpen()).isTrue();
    }

    @Test
    void aLeaderEndsItsStreamsAfterTheElection() {
        leads = true;
        run(2);
        assertThat(events).isEmpty();
        run(1);
        assertThat(events).contains("streams end");
    }

    private void run(int rounds) {
        for (int i = 0; i < rounds; i++) {
            drain.accept(ASIDE);
        }
    }

    /// gRPC's handler with a call that never ends.
    private final class EndlessCall extends ChannelOutboundHandlerAdapter {
        @Override
        public void close(ChannelHandlerContext context, ChannelPromise promise) {
            events.add("GOAWAY");
        }
    }
}
