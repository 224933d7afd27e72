package io.leme.test;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.ReflectionSupport;

/// The resources of one test, or of one class for its static fields and `@BeforeAll` methods. Each
/// is made when it is first asked for, and ends with the test.
@SuppressWarnings("deprecation") // JUnit before 5.13 closes no other type.
final class TestScope implements ExtensionContext.Store.CloseableResource, AutoCloseable {
    private final LemeServers servers;
    private final List<Long> logStart;
    private final FaultSettings settings;
    private final @Nullable ResettingServer resetting;
    private final boolean ofTest;
    private final Map<Injectable, Object> values = new EnumMap<>(Injectable.class);
    private final Map<Injectable, Object> valuesWithFaults = new EnumMap<>(Injectable.class);

    /// In the order in which they are closed.
    private final Deque<AutoCloseable> resources = new ArrayDeque<>();

    private @Nullable Faults faults;
    private @Nullable String namespace;
    private @Nullable ReusableStore store;
    private boolean directed;

    /// @param resetting null if the servers are shared by classes
    /// @param ofTest false if several tests share the scope
    /// @param end is closed after the clients
    TestScope(
            LemeServers servers,
            FaultSettings settings,
            @Nullable ResettingServer resetting,
            boolean ofTest,
            AutoCloseable end) {
        this.resetting = resetting;
        this.ofTest = ofTest;
        this.servers = servers;
        this.settings = settings;
        this.logStart = servers.logPosition();
        resources.push(this::returnStore);
        resources.push(this::deleteNamespace);
        resources.push(end);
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

    /// Sets a field, unless the test has done so.
    ///
    /// @param instance null for a static field
    synchronized void inject(
            Field field, @Nullable Object instance, Injectable type, boolean calm) {
        var injection = new FieldInjection(field, instance);
        injection.inject(() -> get(type, calm));
        resources.push(injection);
    }

    /// Directs default clients to the server, from the first call until the scope is closed.
    ///
    /// @param parallel whether other tests may run meanwhile, which must not get this namespace
    synchronized void directDefaultClients(boolean parallel) {
        if (directed) {
            return;
        }
        directed = true;
        Runnable end =
                DefaultClients.directTo(
                        () -> servers.kubernetes().kubeconfig(parallel ? "default" : namespace()));
        resources.push(end::run);
    }

    /// The seed and the injected faults; empty if there is no user that could meet any.
    synchronized String faultReport() {
        return faults == null ? "" : Chaos.report(faults, settings.seed());
    }

    /// The servers' log since the test started.
    String log() {
        return servers.logSince(logStart);
    }

    /// Closes all resources, also after one has failed.
    @Override
    public synchronized void close() throws Exception {
        try (AutoCloseable oldest = resources.pollLast()) {
            if (oldest != null) {
                close();
            }
        }
    }

    private void deleteNamespace() {
        if (namespace != null) {
            servers.kubernetes().deleteNamespace(namespace);
        }
    }

    private void returnStore() {
        if (store != null) {
            servers.returnStore(store);
        }
    }

    /// Closes a client with the scope. One that several tests share ignores their calls of `close`,
    /// because operators close the client that they are given.
    @SuppressWarnings("ReferenceEquality") // It implements equals.
    private Object own(AutoCloseable client) {
        resources.push(client);
        if (ofTest) {
            return client;
        }
        InvocationHandler staysOpen =
                (proxy, method, arguments) ->
                        switch (method.getName()) {
                            case "close" -> null;
                            case "equals" -> proxy == arguments[0];
                            default -> ReflectionSupport.invokeMethod(method, client, arguments);
                        };
        Class<?> type = client.getClass();
        return Proxy.newProxyInstance(type.getClassLoader(), type.getInterfaces(), staysOpen);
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
                    own(
                            Fabric8Clients.connect(
                                    servers.kubernetes(),
                                    token(user),
                                    namespace(),
                                    settings.mode()));
            case OFFICIAL -> OfficialClients.connect(servers.kubernetes(), token(user));
            case STORE -> own(StoreClients.connect(store()));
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
            resources.push(faults);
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
        return store.endpoints();
    }
}
