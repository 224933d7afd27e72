package io.leme.gateway.keys.space;

import io.leme.client.error.ErrorCode;
import io.leme.client.error.StoreException;
import io.leme.gateway.keys.store.KeyErrors;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.machinery.workqueue.PeriodicTask;
import io.leme.wire.space.Amounts;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;

/// The key spaces that are in use, by the names of their namespaces.
///
/// Threads: any.
public final class KeySpaces implements AutoCloseable {
    private static final Duration SWEEP_INTERVAL = Duration.ofSeconds(3);

    private static final long IDLE_NANOS = Duration.ofMinutes(10).toNanos();

    private final SpaceContext context;
    private final Consumer<String> onChange;
    private final Map<String, InUse> spaces = new ConcurrentHashMap<>();
    private final PeriodicTask sweeps;
    private final PeriodicTask readings;

    private static final class InUse {
        private final NamespaceKeys keys;
        private volatile long usedNanos;

        InUse(NamespaceKeys keys, long usedNanos) {
            this.keys = keys;
            this.usedNanos = usedNanos;
        }
    }

    /// @param onChange gets the names of the namespaces whose usage has changed, after some seconds
    public KeySpaces(SpaceContext context, Consumer<String> onChange) {
        this.context = context;
        this.onChange = onChange;
        this.readings = PeriodicTask.start("key-usage", SWEEP_INTERVAL, this::readAgain);
        this.sweeps = PeriodicTask.start("key-spaces", SWEEP_INTERVAL, this::sweep);
    }

    /// Does work in the key space of a namespace. If that turns out to have ended, the work has
    /// changed nothing in the one that has its name now, and is done again there.
    ///
    /// @throws ApiException NotFound if there is no such namespace
    public <T> T with(String namespace, Function<NamespaceKeys, T> work) {
        for (NamespaceKeys keys = find(namespace, true); ; keys = find(namespace, false)) {
            try {
                return work.apply(keys);
            } catch (ApiException failure) {
                if (!keys.guard().isEnded() || !failure.is(StatusReason.NOT_FOUND)) {
                    throw failure;
                }
            }
        }
    }

    /// The usage of a namespace, by the names that quotas have for it.
    ///
    /// @throws ApiException if it can't be counted
    public Map<String, Long> usage(String namespace) {
        try {
            return KeyLimits.named(
                    context.hasSpaces()
                            ? with(namespace, NamespaceKeys::usage)
                            : Amounts.getDefaultInstance());
        } catch (StoreException failure) {
            throw KeyErrors.status(failure);
        }
    }

    /// Notes that a namespace has been deleted.
    void ended(String name, String uid) {
        InUse known = spaces.get(name);
        if (known != null && known.keys.guard().uid().equals(uid)) {
            drop(name, known);
        }
    }

    /// Notes that keys have been replaced behind the back of the key spaces.
    void forgetLeaseIds() {
        spaces.values().forEach(each -> each.keys.translation().leases().forget());
    }

    /// @param cached whether a namespace that is not in use may be taken from the cache
    private NamespaceKeys find(String name, boolean cached) {
        long now = context.nanoTime().getAsLong();
        InUse known = spaces.get(name);
        if (known != null && known.keys.isEnded()) {
            drop(name, known);
            known = null;
        }
        if (known == null) {
            if (!context.hasSpaces()) {
                throw KeyErrors.rejected(
                        ErrorCode.UNIMPLEMENTED, "etcdserver: " + KeyErrors.NO_SPACES);
            }
            ApiObject namespace = cached ? context.cachedNamespace(name) : context.namespace(name);
            known =
                    spaces.computeIfAbsent(
                            name, _ -> new InUse(new NamespaceKeys(context, namespace), now));
        }
        known.usedNanos = now;
        return known.keys;
    }

    private void sweep() {
        long now = context.nanoTime().getAsLong();
        spaces.forEach((name, each) -> {
            if (each.keys.isEnded()
                    || (now - each.usedNanos > IDLE_NANOS && !each.keys.hasOpenCalls())) {
                drop(name, each);
                return;
            }
            each.keys.confirmCalls();
        });
    }

    /// Apart from the sweeps, because it may wait for the store.
    private void readAgain() {
        spaces.forEach((name, each) -> {
            // Another gateway's reset or an operator may have replaced the offset.
            long idleNanos = context.nanoTime().getAsLong() - each.usedNanos;
            each.keys.translation().leases().renew(idleNanos < SWEEP_INTERVAL.toNanos());
            if (each.keys.hasNewUsage()) {
                onChange.accept(name);
            }
        });
    }

    private void drop(String name, InUse space) {
        spaces.remove(name, space);
        space.keys.end();
    }

    @Override
    public void close() {
        sweeps.close();
        readings.close();
        spaces.forEach(this::drop);
    }
}
