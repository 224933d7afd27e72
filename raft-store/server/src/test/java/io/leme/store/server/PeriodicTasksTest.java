package io.leme.store.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class PeriodicTasksTest {
    @Test
    void aSubmittedTaskDoesNotRunAfterTheClose() {
        var ran = new AtomicBoolean();
        try (var timers = Executors.newSingleThreadScheduledExecutor()) {
            var tasks = new PeriodicTasks(timers);
            tasks.close();
            tasks.submit(() -> ran.set(true));
        }

        assertThat(ran).isFalse();
    }
}
