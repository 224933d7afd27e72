package io.leme.gateway.cache;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.storage.ObjectUpdate;
import io.leme.gateway.storage.StoredType;
import io.leme.gateway.telemetry.RequestMeasurement;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.codec.TreeCost;
import io.leme.machinery.memory.RequestMemory;
import io.leme.machinery.memory.Reservation;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Charges the requests of clients for their work on the objects of one type, and refuses to let
/// the type grow when the budget is full. The cache tells sizes before the store is asked. The
/// gateway's own controllers are never refused.
record RequestCharges(StoredType type, WatchCache cache, CacheMemory memory) {
    /// Work on a smaller object is covered by the charge that every request has.
    private static final int SMALL_BYTES = 2048;

    /// By how much an object may grow when there is no room, so that it can still be deleted.
    private static final int TOLERATED_GROWTH_BYTES = 1024;

    /// The references to an object in the copies of a list.
    private static final long REFERENCE_BYTES = 12;

    /// For the copies of an object on its way from the store.
    void read(int bytes) {
        if (bytes > SMALL_BYTES) {
            RequestMemory.requireWorkspace(4L * bytes);
        }
    }

    /// Runs an update or a deletion.
    <T> T write(Optional<ApiObject> cached, Supplier<T> work) {
        int bytes = length(cached);
        if (bytes > SMALL_BYTES) {
            long estimate =
                    TreeCost.ofText(bytes) + TreeCost.atMostOfJson(cached.orElseThrow().json());
            // What was stored while there was more room has to stay deletable.
            RequestMemory.requireWorkspace(
                    Math.min(estimate, memory.budget().requestLimitBytes() / 2));
        }
        return RequestMemory.preemptibly(bytes, RequestMeasurement.carry(work));
    }

    /// @param position of the history when the objects were current
    void list(List<ApiObject> objects, long position) {
        Reservation request = RequestMemory.current().orElse(null);
        if (request != null && !objects.isEmpty()) {
            request.charge(REFERENCE_BYTES * objects.size());
            cache.snapshots().add(objects, position, request::isOpen, request::disconnectIfSlow);
        }
    }

    void requireRoomForObject() {
        if (isFull()) {
            throw memory.budget().full(type.resource().toString());
        }
    }

    void requireRoomForWatch() {
        if (!memory.hasRoomForWatch() && RequestMemory.current().isPresent()) {
            throw memory.budget().full("watches");
        }
    }

    /// The same update, but without room it may neither create an object nor enlarge it much.
    ObjectUpdate withinRoom(ObjectUpdate update) {
        if (!isFull()) {
            return update;
        }
        return current -> {
            ObjectUpdate.Decision decision = update.decide(current);
            if (decision instanceof ObjectUpdate.Decision.Write(ObjectNode next, _)
                    && (current.isEmpty()
                            || JsonText.compact(next).length
                                    > length(current) + TOLERATED_GROWTH_BYTES)) {
                requireRoomForObject();
            }
            return decision;
        };
    }

    private boolean isFull() {
        long held = cache.indexed() == null ? cache.objects().bytes() : Long.MAX_VALUE;
        return !memory.budget().hasRoom(held) && RequestMemory.current().isPresent();
    }

    private static int length(Optional<ApiObject> object) {
        return object.isPresent() ? object.get().jsonLength() : 0;
    }
}
