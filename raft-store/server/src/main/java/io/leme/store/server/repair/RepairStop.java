package io.leme.store.server.repair;

import io.leme.store.base.DamagedDataException;
import io.leme.store.base.DamagedDataException.Part;
import io.leme.store.consensus.FatalErrorHandler;
import io.leme.store.ratis.RatisNode;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stops a damaged member, so that its next start repairs it. It waits until the others are a
/// quorum without it. Meanwhile the member votes and replicates, and reads of damaged blocks fail.
///
/// Test: `SelfRepairTest`.
public final class RepairStop implements Consumer<DamagedDataException> {
    private static final Logger LOG = LoggerFactory.getLogger(RepairStop.class);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

    private final RatisNode node;
    private final Runnable close;
    private final FatalErrorHandler halt;

    public RepairStop(RatisNode node, Runnable close, FatalErrorHandler halt) {
        this.node = node;
        this.close = close;
        this.halt = halt;
    }

    /// Does not block. A single member stops at once for its log, which it repairs by itself.
    @Override
    public void accept(DamagedDataException damage) {
        Runnable stop = () -> Thread.ofPlatform().daemon(false).start(() -> stop(damage));
        if (damage.part() == Part.LOG && node.membership().current().size() == 1) {
            stop.run();
            return;
        }
        LOG.error(
                "this member's {} is damaged: {}. It stops for a repair when a quorum of other"
                        + " members can spare it",
                DamageJournal.nameOf(damage.part()),
                damage.getMessage());
        if (damage.part() == Part.LOG) {
            // After a crash, a start would need the damaged entries otherwise.
            node.space().flushState();
        }
        node.health().damaged(stop);
    }

    /// Stops in order before it halts, because that saves the state, which then has all that a
    /// damaged log has lost.
    private void stop(DamagedDataException damage) {
        try {
            CompletableFuture.runAsync(close, Thread.ofPlatform()::start)
                    .completeOnTimeout(null, CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        } finally {
            halt.halt("checking the files", damage);
        }
    }
}
