package io.leme.gateway.cache;

import io.leme.gateway.cache.objects.ObjectSnapshot;
import io.leme.machinery.memory.MemoryBudget;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.function.Predicate;

/// The states of one type from which lists have had their first page, so that later pages need not
/// be read and decoded. A page whose state is gone comes from the store.
///
/// A state keeps the objects that have been replaced since, which count as resident.
///
/// Threads: any.
final class PageSnapshots {
    private static final int MOST_STATES = 16;

    /// Clients abandon lists without notice.
    private static final Duration LIFETIME = Duration.ofMinutes(2);

    /// The replaced objects take at most the budget divided by this.
    private static final int BUDGET_SHARE = 32;

    /// The nodes of the tree that a change replaces.
    private static final int CHANGE_BYTES = 600;

    private final MemoryBudget budget;
    private final ArrayDeque<State> states = new ArrayDeque<>();
    private long replacedBytes;
    private long countedBytes;

    private record State(long revision, ObjectSnapshot objects, long replacedBefore, long nanos) {}

    PageSnapshots(MemoryBudget budget) {
        this.budget = budget;
    }

    synchronized void add(long revision, ObjectSnapshot objects, long nanos) {
        if (find(revision).isEmpty()) {
            states.add(new State(revision, objects, replacedBytes, nanos));
            dropOldestWhile(_ -> states.size() > MOST_STATES);
        }
    }

    synchronized Optional<ObjectSnapshot> find(long revision) {
        return states.stream()
                .filter(each -> each.revision == revision)
                .map(State::objects)
                .findFirst();
    }

    synchronized void countReplaced(long bytes) {
        if (!states.isEmpty()) {
            replacedBytes += bytes + CHANGE_BYTES;
            long limit = budget.totalBytes() / BUDGET_SHARE;
            dropOldestWhile(state -> replacedBytes - state.replacedBefore > limit);
        }
    }

    synchronized void expire(long nanos) {
        dropOldestWhile(state -> nanos - state.nanos > LIFETIME.toNanos());
    }

    synchronized void clear() {
        dropOldestWhile(_ -> true);
    }

    private void dropOldestWhile(Predicate<State> condition) {
        while (!states.isEmpty() && condition.test(states.element())) {
            states.remove();
        }
        long held = states.isEmpty() ? 0 : replacedBytes - states.element().replacedBefore;
        budget.addResident(held - countedBytes);
        countedBytes = held;
    }
}
