package io.leme.store.consensus.groupcommit;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.Command;
import io.leme.store.command.Compact;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.Transaction;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CompletionExecutorsTest {
    private final ExecutorService loop = named("loop");
    private final ExecutorService others = named("others");
    private final CompletionExecutors answers = new CompletionExecutors(others);
    private final BlockingQueue<String> given = new LinkedBlockingQueue<>();

    private static ExecutorService named(String name) {
        return Executors.newSingleThreadExecutor(Thread.ofPlatform().name(name).factory());
    }

    @BeforeEach
    void include() {
        loop.execute(() -> answers.adopt(loop));
    }

    @AfterEach
    void close() {
        loop.shutdownNow();
        others.shutdownNow();
    }

    @Test
    void eachThreadAnswersWhatItHasBrought() throws Exception {
        Executor mine = onLoop(new Compact(1));
        Executor stranger = answers.executorFor(new Compact(1));

        answers.runOnEach(List.of(mine, stranger, mine, stranger), this::give);

        assertThat(List.of(next(), next())).containsExactlyInAnyOrder("loop", "others");
        others.submit(() -> given.add("the end")).get();
        assertThat(next()).isEqualTo("the end");
    }

    @Test
    void anotherStandsInForOneThatHasEnded() throws Exception {
        Executor mine = onLoop(new Compact(1));
        loop.shutdown();

        answers.runOnEach(List.of(mine), this::give);

        assertThat(next()).isEqualTo("others");
    }

    @Test
    void manyKeysDoNotHoldUpALoop() throws Exception {
        KeyInterval all = new KeyInterval(Bytes.utf8("a"), Bytes.utf8("b"));

        assertThat(onLoop(new DeleteRange(all, true))).isSameAs(answers);
        assertThat(
                        onLoop(
                                new Transaction(
                                        List.of(), List.of(new DeleteRange(all, true)), List.of())))
                .isSameAs(answers);
    }

    private Executor onLoop(Command command) throws Exception {
        return CompletableFuture.supplyAsync(() -> answers.executorFor(command), loop).get();
    }

    private void give(Executor thread) {
        given.add(Thread.currentThread().getName());
    }

    private String next() throws InterruptedException {
        return given.poll(2, TimeUnit.MINUTES);
    }
}
