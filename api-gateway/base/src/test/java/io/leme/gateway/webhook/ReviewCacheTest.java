package io.leme.gateway.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.TextNode;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReviewCacheTest {
    @Test
    void aFullCacheDropsTheAnswerThatWasUnusedForLongest() {
        var cache = new ReviewCache(InstantSource.fixed(Instant.EPOCH));
        var third = new TextNode("x".repeat(ReviewCache.MAX_BYTES / 3));
        for (String spec : List.of("a", "a", "b", "c")) {
            cache.add(new TextNode(spec), third, Duration.ofMinutes(1));
            assertThat(cache.find(new TextNode("a"))).isPresent();
        }

        assertThat(cache.find(new TextNode("b"))).isEmpty();
        assertThat(cache.find(new TextNode("c"))).isPresent();
    }
}
