package io.leme.common.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CloserTest {
    private final Closer closer = new Closer();
    private final List<String> closed = new ArrayList<>();

    @Test
    void closesEachResourceOnceInReverseOrderEvenIfOneFails() {
        closer.add(() -> closed.add("first"));
        closer.add(
                "disk",
                () -> {
                    throw new IOException("broken");
                });
        closer.add(() -> closed.add("last"));

        closer.close();
        closer.close();

        assertThat(closed).containsExactly("last", "first");
    }

    @Test
    void aResourceThatIsAddedAfterCloseIsClosedAtOnce() {
        closer.close();

        closer.add(() -> closed.add("late"));

        assertThat(closed).containsExactly("late");
    }
}
