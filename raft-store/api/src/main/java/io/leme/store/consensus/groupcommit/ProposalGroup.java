package io.leme.store.consensus.groupcommit;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Commands that one thread proposes in a row. [GroupCommit] sends them after the last one, because
/// the first ones would leave in small entries of their own. An event loop needs no group.
public final class ProposalGroup {
    private static final ScopedValue<ProposalGroup> CURRENT = ScopedValue.newInstance();

    private @Nullable GroupCommit receiver;

    private ProposalGroup() {}

    /// Runs a task that proposes commands to one member, and does not wait for their results.
    public static <T> T of(Supplier<T> task) {
        var group = new ProposalGroup();
        try {
            return ScopedValue.where(CURRENT, group).call(task::get);
        } finally {
            if (group.receiver != null) {
                group.receiver.sendDue();
            }
        }
    }

    /// Sends what is due now, or at the end of this thread's group.
    static void send(GroupCommit receiver) {
        if (CURRENT.isBound()) {
            CURRENT.get().receiver = receiver;
        } else {
            receiver.sendDue();
        }
    }
}
