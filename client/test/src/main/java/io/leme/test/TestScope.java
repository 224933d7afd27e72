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
    private final FaultSettings settings;
    private final @Nullable ResettingServer resetting;
    private final Runnable end;
    private final Map<Injectable, Object> values = new EnumMap<>(Injectable.class);
    private final Map<Injectable, Object> valuesWithFaults = new EnumMap<>(Injectable.class);
    private @Nullable Faults faults;
    private @Nullable String namespace;
    private @Nullable String store;

    /// @param resetting null if the servers are shared by classes
    /// @param end runs last when the scope is closed
    TestScope(
            LemeServers servers,
            FaultSettings settings,
            @Nullable ResettingServer resetting,
            Runnable end) {
        this.resetting = resetting;
        this.end = end;
        this.servers = servers;
        this.settings = settings;
        this.logStart = servers.logPosition();
    }

    /// Loads a client library.
    static void load(Injectable type) {
        switch (type) {
            case FABRIC8 -> Fabric8Clients.load();
            case OFFICIAL -> OfficialClients.load();
            case LEME, FAULTS, STORE -> {}
        }
    }

    /// @param calm whether a client is the administrator's also in a test with faults
    synchronized Object get(Injectable type, boolean calm) {
        if (type == Injectable.FAULTS) {
            return faults();
        }
        return calm || !settings.ownUser() || type == Injectable.STORE
                ? values.computeIfAbsent(type, key -> create(key, null))
                : valuesWithFaults.computeIfAbsent(type, key -> create(key, faults()));
    }

    /// The seed and the injected faults; empty if there is no user that could meet any.
    synchronized String faultReport() {
        return faults == null ? "" : Chaos.report(faults, settings.seed());
    }

    /// The servers' log since the test started.
    String log() {
        return servers.logSince(logStart);
    }

    @Override
    public synchronized void close() throws Exception {
        try {
            release();
        } finally {
            end.run();
        }
    }

    private void release() throws Exception {
        for (Map<Injectable, Object> made : List.of(valuesWithFaults, values)) {
            for (Object value : made.values()) {
                if (value instanceof AutoCloseable closeable) {
                    closeable.close();
                }
            }
        }
        if (faults != null) {
            faults.close();
        }
        if (namespace != null) {
            servers.kubernetes().deleteNamespace(namespace);
        }
        if (store != null) {
            servers.returnStore(store);
        }
    }

    /// The client libraries are named in classes of their own, which are not loaded without them.
    ///
    /// @param user null for the administrator
    private Object create(Injectable type, @Nullable Faults user) {
        return switch (type) {
            case LEME ->
                    new Leme(servers.kubernetes(), namespace(), this::store, () -> {})
                            .as(user)
                            .shared(resetting == null);
            case FAULTS -> faults();
            case FABRIC8 ->
                    Fabric8Clients.connect(
                            servers.kubernetes(), token(user), namespace(), settings.mode());
            case OFFICIAL -> OfficialClients.connect(servers.kubernetes(), token(user));
            case STORE -> StoreClients.connect(store());
        };
    }

    private String token(@Nullable Faults user) {
        return user == null ? servers.kubernetes().token() : user.token();
    }

    private Faults faults() {
        if (!settings.ownUser()) {
            throw new IllegalStateException(
                    "Faults must be a field, or a parameter of the test, of its constructor"
                            + " or of a lifecycle method");
        }
        if (faults == null) {
            faults = Chaos.start(servers.kubernetes(), namespace(), settings.seed());
        }
        return faults;
    }

    private String namespace() {
        if (resetting != null) {
            return resetting.namespace();
        }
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
