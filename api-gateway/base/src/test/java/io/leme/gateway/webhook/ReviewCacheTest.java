package io.leme.gateway.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.TextNode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ReviewCacheTest {
    @Test
    void aFullCacheDropsTheAnswerThatWasUnusedForLongest() {
        var cache = new ReviewCache(() -> 0);
        var third = new TextNode("x".repeat(ReviewCache.MAX_BYTES / 3));
        for (String spec : List.of("a", "a", "b", "c")) {
            cache.add(new TextNode(spec), third, Duration.ofMinutes(1));
            assertThat(cache.find(new TextNode("a"))).isPresent();
        }

        assertThat(cache.find(new TextNode("b"))).isEmpty();
        assertThat(cache.find(new TextNode("c"))).isPresent();
    }

    @Test
    void anAnswerExpiresByTheMonotonicClock() {
        var nanos = new AtomicLong(Long.MAX_VALUE);
        var cache = new ReviewCache(nanos::get);
        var spec = new TextNode("a");
        cache.add(spec, spec, Duration.ofNanos(2));

        nanos.incrementAndGet();
        assertThat(cache.find(spec)).isPresent();
        nanos.incrementAndGet();
        assertThat(cache.find(spec)).isEmpty();
    }
}
