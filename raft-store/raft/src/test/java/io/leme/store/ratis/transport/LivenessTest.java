package io.leme.store.ratis.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.ManualTicker;
import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LivenessTest {
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final List<String> actions = new ArrayList<>();
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final ManualTicker ticker = new ManualTicker();

    @BeforeEach
    void connect() {
        channel.freezeTime();
        channel.pipeline()
                .addLast(
                        new Liveness(
                                INTERVAL,
                                () -> actions.add("ping"),
                                () -> actions.add("silent"),
                                ticker));
        pass(1);
    }

    @Test
    void aSilentConnectionIsPingedThenReplacedThenClosed() {
        pass(1);
        assertThat(actions).containsExactly("ping");
        pass(Liveness.SILENT_INTERVALS - 1);
        assertThat(actions).containsExactly("ping", "silent");
        assertThat(channel.isOpen()).isTrue();
        pass(Liveness.DEAD_INTERVALS - Liveness.SILENT_INTERVALS);
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void aConnectionThatIsReadIsLeftAlone() {
        for (int i = 0; i < 2 * Liveness.DEAD_INTERVALS; i++) {
            channel.writeInbound("bytes");
            pass(1);
        }
        assertThat(actions).isEmpty();
    }

    @Test
    void aPauseOfThisProcessIsOneInterval() {
        channel.advanceTimeBy(1, TimeUnit.HOURS);
        channel.runPendingTasks();
        assertThat(actions).containsExactly("ping");
    }

    @Test
    void bytesAreUnansweredFromTheFirstRetransmissionUntilSomethingArrives() {
        Liveness liveness = channel.pipeline().get(Liveness.class);
        liveness.wrote();
        ticker.advance(Duration.ofMillis(200));
        assertThat(liveness.isUnanswered()).isFalse();

        liveness.wrote();
        ticker.advance(Duration.ofMillis(1));
        assertThat(liveness.isUnanswered()).isTrue();

        channel.writeInbound("bytes");
        assertThat(liveness.isUnanswered()).isFalse();
    }

    private void pass(int intervals) {
        for (int i = 0; i < intervals; i++) {
            channel.advanceTimeBy(INTERVAL.toNanos(), TimeUnit.NANOSECONDS);
            channel.runPendingTasks();
        }
    }
}
