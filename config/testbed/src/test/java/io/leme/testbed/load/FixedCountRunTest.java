package io.leme.testbed.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FixedCountRunTest {
    private final List<Long> sent = new ArrayList<>();
    private final FixedCountRun run =
            new FixedCountRun(
                    4,
                    9,
                    (_, number, done) -> {
                        sent.add(number);
                        if (number == 1) {
                            done.failed(new IOException("refused"));
                        } else {
                            done.succeeded();
                        }
                    });

    @Test
    void aMeasurementContinuesAfterAFailure() throws InterruptedException {
        Measurement measured = run.measure(Meter.NONE);

        assertThat(sent).containsExactly(0L, 1L, 2L, 3L);
        assertThat(measured.latencyNanos().getTotalCount()).isEqualTo(3);
        assertThat(measured.failures()).isOne();
    }

    @Test
    void requiredRequestsStopAtTheFirstFailure() {
        assertThatThrownBy(() -> run.require("puts")).hasRootCauseMessage("refused");
        assertThat(sent).containsExactly(0L, 1L);
    }
}
