package io.leme.bench.keys;

import io.leme.testbed.load.KeyGenerator;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/// The operations on keys through one API. Each blocks, goes to the next server, and throws if its
/// answer is not the expected one.
///
/// Thread-safe.
interface KeyClient {
    Duration TIMEOUT = Duration.ofMinutes(1);
    long LEASE_SECONDS = 600;
    String VALUE = "0123456789abcdef".repeat(16);

    /// The keys of one application. etcd has no namespaces, so only their prefixes differ there.
    ///
    /// @param token empty for etcd
    record Tenant(String namespace, String token, KeyGenerator keys) {
        String prefix() {
            return keys.prefix().toStringUtf8();
        }
    }

    /// A watch that the server has created.
    interface OpenWatch extends AutoCloseable {
        void awaitEvent() throws Exception;

        @Override
        void close();
    }

    /// Reads a key that exists.
    void get(Tenant tenant, String key) throws Exception;

    /// Reads the first keys of the tenant, of which there are enough.
    void list(Tenant tenant, int limit) throws Exception;

    void put(Tenant tenant, String key) throws Exception;

    /// Deletes a key that exists.
    void delete(Tenant tenant, String key) throws Exception;

    /// Puts a key if it exists, which it does, and else reads it.
    void transact(Tenant tenant, String key) throws Exception;

    long grant(Tenant tenant) throws Exception;

    void renew(Tenant tenant, long lease) throws Exception;

    void revoke(Tenant tenant, long lease) throws Exception;

    /// Takes a lock that is free, and releases it.
    void lock(Tenant tenant, String name, long lease) throws Exception;

    OpenWatch watch(Tenant tenant, String key) throws Exception;

    static void expect(boolean right, Object answer) {
        if (!right) {
            throw new IllegalStateException("unexpected answer: " + answer);
        }
    }

    /// Waits for the next message of a stream.
    static <T> T next(BlockingQueue<T> messages) throws InterruptedException {
        return Objects.requireNonNull(
                messages.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS),
                "a watch has sent nothing for a minute");
    }
}
