package io.leme.test;

import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.extension.ExtensionContext;

/// The server of a class with [EnableLeme#reset], which ends with the class. Its tests take turns,
/// and each begins with the state that the first one found.
@SuppressWarnings("deprecation") // JUnit before 5.13 closes no other type.
final class ResettingServer implements ExtensionContext.Store.CloseableResource, AutoCloseable {
    private final LemeServers servers;
    private final Once<String> namespace;
    private final Semaphore turn = new Semaphore(1);
    private boolean saved;

    ResettingServer(List<String> options) {
        var own = new LemeServers(null, options);
        this.servers = own;
        this.namespace = new Once<>(() -> own.kubernetes().createNamespace());
    }

    LemeServers servers() {
        return servers;
    }

    /// Of the class and of all its tests. It is a part of the saved state.
    String namespace() {
        return namespace.get();
    }

    /// Waits for the end of the test before. The first test saves the cluster, and later ones reset
    /// it.
    void beginTest() {
        turn.acquireUninterruptibly();
        try {
            if (saved) {
                servers.kubernetes().reset();
            } else {
                namespace();
                servers.kubernetes().save();
                saved = true;
            }
        } catch (RuntimeException failure) {
            turn.release();
            throw failure;
        }
    }

    void endTest() {
        turn.release();
    }

    @Override
    public void close() {
        servers.close();
    }
}
