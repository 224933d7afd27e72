package io.leme.bench.scale;

import java.util.concurrent.CompletableFuture;

/// Starts one kind of request at a fixed rate, regardless of the responses.
final class PacedWork {
    /// The work of so many seconds may be unfinished, which is the longest objective.
    private static final int MAX_BACKLOG_SECONDS = 30;

    private final ClientLoop loop;
    private final String what;
    private final double perSecond;
    private final Work work;
    private int unfinished;

    interface Work {
        /// @param index counts from 0
        CompletableFuture<?> start(long index, long dueNanos);
    }

    PacedWork(ClientLoop loop, String what, double perSecond, Work work) {
        this.loop = loop;
        this.what = what;
        this.perSecond = perSecond;
        this.work = work;
    }

    /// @param phase the share of an interval after which the first work is due, from 0 to 1
    void run(long beginNanos, long endNanos, double phase) {
        if (perSecond > 0) {
            schedule(0, beginNanos + (long) (phase * 1e9 / perSecond), endNanos);
        }
    }

    boolean isIdle() {
        return unfinished == 0;
    }

    /// Counts all unfinished work as failed.
    void giveUp() {
        for (int i = 0; i < unfinished; i++) {
            loop.observations().failed(new CallFailure(what + ": unfinished at the end", ""));
        }
    }

    private void schedule(long index, long dueNanos, long endNanos) {
        if (dueNanos - endNanos < 0) {
            loop.at(
                    dueNanos,
                    () -> {
                        start(index, dueNanos);
                        schedule(
                                index + 1,
                                dueNanos + Math.max(1, (long) (1e9 / perSecond)),
                                endNanos);
                    });
        }
    }

    private void start(long index, long dueNanos) {
        Observations observations = loop.observations();
        if (unfinished > perSecond * MAX_BACKLOG_SECONDS) {
            observations.failed(
                    new CallFailure(what + ": not started, because too many are unfinished", ""));
            return;
        }
        unfinished++;
        var _ =
                CompletableFuture.completedFuture(index)
                        .thenCompose(each -> work.start(each, dueNanos))
                        .whenComplete((_, thrown) -> {
                            unfinished--;
                            if (thrown != null) {
                                observations.failed(CallFailure.of(thrown));
                            }
                        });
    }
}
