package io.leme.test;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;

/// The resources of one test, or of one class for its static fields and `@BeforeAll` methods. Each
/// is made when it is first asked for, and ends with the test.
@SuppressWarnings("deprecation") // JUnit before 5.13 closes no other type.
final class TestScope implements ExtensionContext.Store.CloseableResource, AutoCloseable {
    private final LemeServers servers;
    private final List<Long> logStart;
    private final Map<Injectable, Object> values = new EnumMap<>(Injectable.class);
    private @Nullable String namespace;
    private @Nullable String store;

    TestScope(LemeServers servers) {
        this.servers = servers;
        this.logStart = servers.logPosition();
    }

    /// Loads a client library.
    static void load(Injectable type) {
        switch (type) {
            case FABRIC8 -> Fabric8Clients.load();
            case OFFICIAL -> OfficialClients.load();
            case LEME, STORE -> {}
        }
    }

    synchronized Object get(Injectable type) {
        Object value = values.get(type);
        if (value == null) {
            value = create(type);
            values.put(type, value);
        }
        return value;
    }

    /// The servers' log since the test started.
    String log() {
        return servers.logSince(logStart);
    }

    @Override
    public synchronized void close() throws Exception {
        for (Object value : values.values()) {
            if (value instanceof AutoCloseable closeable) {
                closeable.close();
            }
        }
        if (namespace != null) {
            servers.kubernetes().deleteNamespace(namespace);
        }
        if (store != null) {
            servers.returnStore(store);
        }
    }

    /// The client libraries are named in classes of their own, which are not loaded without them.
    private Object create(Injectable type) {
        return switch (type) {
            case LEME -> new Leme(servers.kubernetes(), namespace(), this::store, () -> {});
            case FABRIC8 -> Fabric8Clients.connect(servers.kubernetes(), namespace());
            case OFFICIAL -> OfficialClients.connect(servers.kubernetes());
            case STORE -> StoreClients.connect(store());
        };
    }

    private String namespace() {
        if (namespace == null) {
            namespace = servers.kubernetes().createNamespace();
        }
        return namespace;
    }

    private synchronized String store() {
        if (store == null) {
            store = servers.borrowStore();
        }
        return store;
    }
}
