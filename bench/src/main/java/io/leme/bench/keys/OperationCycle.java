package io.leme.bench.keys;

import io.leme.bench.keys.KeyClient.OpenWatch;
import io.leme.bench.keys.KeyClient.Tenant;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ObjLongConsumer;

/// Times each operation of one client once. Each that needs nothing from the one before it goes to
/// a random tenant, so that all of them meet namespaces that were not used lately.
///
/// @param times receives the nanoseconds of each
record OperationCycle(KeyClient client, List<Tenant> tenants, ObjLongConsumer<KeyOperation> times) {
    private static final int PAGE_KEYS = 100;
    private static final AtomicLong NAMES = new AtomicLong();

    enum KeyOperation {
        GET,
        /// The first page of the tenant's keys.
        LIST,
        PUT,
        DELETE,
        TRANSACTION,
        LEASE_GRANT,
        LEASE_RENEWAL,
        LEASE_REVOCATION,
        /// With its release.
        LOCK,
        /// Until the server confirms it.
        WATCH_START,
        /// From the start of a put, which another connection may take, to its event.
        WATCH_EVENT;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    private interface TenantStep {
        void run(Tenant tenant) throws Exception;
    }

    void run() throws Exception {
        time(KeyOperation.GET, any(), tenant -> client.get(tenant, anyKey(tenant)));
        time(
                KeyOperation.LIST,
                any(),
                tenant -> client.list(tenant, Math.min(PAGE_KEYS, tenant.keys().count())));
        time(KeyOperation.PUT, any(), tenant -> client.put(tenant, anyKey(tenant)));
        time(KeyOperation.TRANSACTION, any(), tenant -> client.transact(tenant, anyKey(tenant)));
        useLease(any());
        watchAndDelete(any());
    }

    private void useLease(Tenant owner) throws Exception {
        long start = System.nanoTime();
        long lease = client.grant(owner);
        times.accept(KeyOperation.LEASE_GRANT, System.nanoTime() - start);
        time(KeyOperation.LEASE_RENEWAL, owner, tenant -> client.renew(tenant, lease));
        time(KeyOperation.LOCK, owner, tenant -> client.lock(tenant, newName(), lease));
        time(KeyOperation.LEASE_REVOCATION, owner, tenant -> client.revoke(tenant, lease));
    }

    /// The put has its answer before the event is awaited, so the later of the two counts.
    private void watchAndDelete(Tenant owner) throws Exception {
        String key = newName();
        long start = System.nanoTime();
        try (OpenWatch watch = client.watch(owner, key)) {
            times.accept(KeyOperation.WATCH_START, System.nanoTime() - start);
            time(
                    KeyOperation.WATCH_EVENT,
                    owner,
                    tenant -> {
                        client.put(tenant, key);
                        watch.awaitEvent();
                    });
        }
        time(KeyOperation.DELETE, owner, tenant -> client.delete(tenant, key));
    }

    private void time(KeyOperation operation, Tenant tenant, TenantStep step) throws Exception {
        long start = System.nanoTime();
        step.run(tenant);
        times.accept(operation, System.nanoTime() - start);
    }

    private Tenant any() {
        return tenants.get(ThreadLocalRandom.current().nextInt(tenants.size()));
    }

    private static String anyKey(Tenant tenant) {
        return tenant.keys()
                .at(ThreadLocalRandom.current().nextInt(tenant.keys().count()))
                .toStringUtf8();
    }

    private static String newName() {
        return "name-" + NAMES.incrementAndGet();
    }
}
