package io.leme.controllers.ipam;

import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.ObjectIndex;
import io.leme.machinery.meta.NamespacedName;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongFunction;

/// Hands out addresses in turn. One is free unless an index has an object under it, or it is
/// reserved for an object whose write the informer has not seen yet.
///
/// Threads: any.
public final class Reservations {
    private final Informer owners;
    private final ObjectIndex index;

    /// At most one for each object that is being written.
    private final Map<NamespacedName, String> byOwner = new ConcurrentHashMap<>();

    private final Set<String> reserved = new HashSet<>();
    private long cursor;

    public Reservations(Informer owners, ObjectIndex index) {
        this.owners = owners;
        this.index = index;
    }

    /// Gives an owner the same address until it is released.
    ///
    /// @param candidates gives the addresses numbered from 0 to below `count`
    /// @return empty if none is free
    public synchronized Optional<String> reserve(
            NamespacedName owner, long count, LongFunction<String> candidates) {
        for (long tried = 0; tried < count && !byOwner.containsKey(owner); tried++) {
            String candidate = candidates.apply(cursor++ % count);
            if (owners.indexed(index, candidate).isEmpty() && reserved.add(candidate)) {
                byOwner.put(owner, candidate);
            }
        }
        return Optional.ofNullable(byOwner.get(owner));
    }

    /// To be called when the informer has the outcome of the owner's write.
    public void release(NamespacedName owner) {
        if (byOwner.containsKey(owner)) {
            synchronized (this) {
                reserved.remove(byOwner.remove(owner));
            }
        }
    }
}
