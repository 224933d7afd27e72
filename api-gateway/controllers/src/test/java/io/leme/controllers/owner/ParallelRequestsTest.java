package io.leme.controllers.owner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.machinery.workqueue.IndependentSteps;
import io.leme.machinery.workqueue.ParallelRequests;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ParallelRequestsTest {
    private static final List<Integer> ITEMS = IntStream.range(0, 100).boxed().toList();

    @Test
    void aRequestThatEndsInAnErrorIsNoSuccess() {
        Consumer<Integer> request =
                _ -> {
                    throw new StackOverflowError();
                };

        assertThatThrownBy(() -> ParallelRequests.send(ITEMS, request))
                .isInstanceOf(StackOverflowError.class);
    }

    @Test
    void aRequestThatHangsHoldsUpNoOther() {
        var others = new Semaphore(0);
        List<Integer> done =
                ParallelRequests.attempt(
                        new IndependentSteps(),
                        ITEMS,
                        item -> {
                            if (item == 0) {
                                assertThat(acquire(others, 99)).isTrue();
                            } else {
                                others.release();
                            }
                        });

        assertThat(done).hasSize(100);
    }

    @Test
    void noFurtherRequestBeginsOnceTheStoreIsAway() {
        var tried = new AtomicInteger();
        Consumer<Integer> request =
                _ -> {
                    tried.incrementAndGet();
                    throw ApiErrors.of(StatusReason.SERVER_TIMEOUT, "away");
                };

        assertThatThrownBy(() -> ParallelRequests.send(ITEMS, request)).hasMessage("away");
        assertThat(tried).hasValueLessThanOrEqualTo(ParallelRequests.MAX_PARALLEL);
    }

    @ParameterizedTest
    @CsvSource({"1, 100", "100, 2"})
    void creationsGetPastOneRefusalAndStopSoonIfAllAreRefused(int refused, int requests) {
        Set<Integer> tried = ConcurrentHashMap.newKeySet();
        Consumer<Integer> create =
                item -> {
                    tried.add(item);
                    if (item < refused) {
                        throw ApiErrors.of(StatusReason.FORBIDDEN, "refused " + item);
                    }
                };

        assertThatThrownBy(() -> SlowStart.forEachDistinct(ITEMS, new Random(1), create))
                .hasMessage("refused 0");
        assertThat(tried).hasSize(requests);
    }

    private static boolean acquire(Semaphore semaphore, int permits) {
        try {
            return semaphore.tryAcquire(permits, 4, TimeUnit.MINUTES);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
