package io.leme.client.concurrency;

import io.leme.client.LemeClient;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.PutOptions;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;

/// A key that exists for as long as this process runs, such as the address of a service. It is put
/// again after its session was lost or it was deleted. A value that somebody else puts is left
/// alone, so that a process does not fight with its successor.
public final class RegisteredKey implements AutoCloseable {
    private final ByteSequence key;
    private final ByteSequence value;
    private final SessionLoop loop;

    /// Belongs to the thread of the loop, once that runs.
    private boolean registered;

    private RegisteredKey(Session first, ByteSequence key, ByteSequence value, long ttlSeconds) {
        this.key = key;
        this.value = value;
        register(first);
        this.loop = new SessionLoop("registration " + key, first, ttlSeconds, this::keep);
    }

    /// Puts the key, and keeps it until the registration or the client is closed.
    ///
    /// @param ttlSeconds how long the key remains after this process has died
    /// @throws io.leme.client.error.StoreException if this first put fails; later failures are
    ///   logged and retried
    public static RegisteredKey start(
            LemeClient client, ByteSequence key, ByteSequence value, long ttlSeconds) {
        Session first = Session.open(client, ttlSeconds);
        try {
            return new RegisteredKey(first, key, value, ttlSeconds);
        } catch (RuntimeException failure) {
            first.close();
            throw failure;
        }
    }

    private void register(Session session) {
        session.client().kv().put(key, value, PutOptions.standard().withLease(session.lease()));
        registered = true;
    }

    private void keep(Session session) throws InterruptedException, TimeoutException {
        if (!registered) {
            session.checkLease();
            register(session);
        }
        registered = false;
        try (KeyEnd end = new KeyEnd(session.client(), key, kv -> true)) {
            WaitDeadline.after(WaitDeadline.NO_TIMEOUT)
                    .await(CompletableFuture.anyOf(end.seen(), session.loss().happened()));
        }
    }

    /// Deletes the key. If the store can't be reached, it ends with the time to live.
    @Override
    public void close() {
        loop.close();
    }
}
