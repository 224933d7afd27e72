package io.leme.gateway.registry.generic;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.ValueAllocator;
import io.leme.gateway.storage.ObjectUpdate;
import io.leme.gateway.storage.ObjectUpdate.Decision;
import io.leme.gateway.storage.UpdateOutcome;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.text.LazyTree;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Tracks the reservations of one update. It releases those of a failed attempt before the next one
/// begins, and finally those that the object no longer needs. Nothing is released twice.
final class UpdateReservations implements ObjectUpdate {
    private final ValueAllocator allocator;
    private final ObjectUpdate update;

    /// The state that the last attempt has proposed, if it may have reserved something.
    private @Nullable ObjectNode proposed;

    /// The state from which the last attempt began.
    private @Nullable ObjectNode before;

    UpdateReservations(ValueAllocator allocator, ObjectUpdate update) {
        this.allocator = allocator;
        this.update = update;
    }

    @Override
    public Decision decide(Optional<ApiObject> current) {
        releaseProposed();
        before = current.map(ApiObject::tree).orElse(null);
        Decision decision = update.decide(current);
        proposed =
                switch (decision) {
                    case Decision.Write(ObjectNode next, var guards) ->
                            guards.isEmpty() ? null : next;
                    case Decision.Delete(ObjectNode last, _) -> last;
                    case Decision.Keep _ -> null;
                };
        return decision;
    }

    void releaseAfter(UpdateOutcome outcome) {
        boolean gone = outcome.effect() == UpdateOutcome.Effect.DELETED;
        if (gone) {
            releaseProposed();
        }
        if (before != null) {
            allocator.release(before, gone ? null : LazyTree.of(outcome.object().json()));
        }
    }

    /// After a timeout the object may be stored, now or later, and then needs what was reserved.
    void releaseAfter(ApiException failure) {
        if (!failure.is(StatusReason.TIMEOUT)) {
            releaseProposed();
        }
    }

    /// Without its resourceVersion, the allocator can tell the state from one that was stored.
    private void releaseProposed() {
        if (proposed != null) {
            ObjectNode unstored = proposed.deepCopy();
            proposed = null;
            ObjectMeta.of(unstored).set("resourceVersion", "");
            allocator.release(unstored, before);
        }
    }
}
