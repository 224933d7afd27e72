package io.leme.bench.scale;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class SteadyLoadTest {
    private final SteadyLoad.Work work = SteadyLoad.withBoundedBacklog("lists", 1, this::nest);

    @Test
    void workFailsWhileThatOfThirtySecondsIsUnfinished() throws Exception {
        assertThatThrownBy(() -> work.run(31, 0))
                .hasMessage("lists: not started, because too many are unfinished");
        work.run(30, 0);
    }

    /// Stays unfinished while so many more start.
    private void nest(long more, long dueNanos) throws IOException, InterruptedException {
        if (more > 0) {
            work.run(more - 1, dueNanos);
        }
    }
}
