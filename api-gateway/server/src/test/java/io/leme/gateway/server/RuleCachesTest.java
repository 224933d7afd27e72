package io.leme.gateway.server;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.cache.CacheSettings;
import io.leme.gateway.cache.CachedObjectStores;
import io.leme.gateway.kind.BuiltInKinds;
import io.leme.gateway.kind.EngineFixture;
import io.leme.gateway.kind.GatewayWrites;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceInformer;
import io.leme.gateway.server.ControllerStage.RuleCaches;
import io.leme.gateway.storage.keyed.KeyObjectStore;
import io.leme.gateway.storage.keyed.KeySpace;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RuleCachesTest extends EngineFixture {
    private static final String RBAC = "rbac.authorization.k8s.io";
    private static final Duration HASTY = Duration.ofMillis(50);

    private final Set<NamespacedName> inEffect = ConcurrentHashMap.newKeySet();

    /// Holds up the watches of the store, while reads are answered.
    private volatile CountDownLatch feeds = new CountDownLatch(0);

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDeletionIsNotConfirmedBeforeItsWatchHasDeliveredIt(boolean progress) throws Exception {
        Resource roles = resource(RBAC, "roles");
        ApiObject role = create(roles, "{'metadata':{'name':'reader'}}");
        KeySpace stalling = stalling(progress);
        try (var caches =
                        new CachedObjectStores(
                                type -> new KeyObjectStore(stalling, type, System::nanoTime),
                                new CacheSettings(10, HASTY, HASTY, HASTY, HASTY),
                                new MemoryBudget(12 << 20, System::nanoTime),
                                System::nanoTime);
                var informer = ResourceInformer.start(cachedRoles(caches), new Names(inEffect))) {
            var rules = new RuleCaches(caches, List.of(informer), _ -> "main");
            awaitConfirmed(rules);
            assertThat(inEffect).containsExactly(role.name());

            feeds = new CountDownLatch(1);
            GatewayWrites.delete(roles, role.name());
            assertThat(rules.confirm()).isFalse();
            feeds.countDown();

            awaitConfirmed(rules);
            assertThat(inEffect).isEmpty();
        }
    }

    private Resource cachedRoles(CachedObjectStores caches) {
        return BuiltInKinds.catalog(served.dependencies(), caches)
                .find(new GroupVersionResource(RBAC, "v1", "roles"))
                .orElseThrow();
    }

    private static void awaitConfirmed(RuleCaches rules) {
        assertEventually(() -> assertThat(rules.confirm()).isTrue());
    }

    private KeySpace stalling(boolean progress) {
        return proxy(
                KeySpace.class,
                (_, method, arguments) -> {
                    if (method.getName().equals("feed")) {
                        arguments[2] = stalling((KeySpace.Listener) arguments[2]);
                    }
                    return method.getName().equals("supportsProgress")
                            ? progress
                            : method.invoke(keys, arguments);
                });
    }

    private KeySpace.Listener stalling(KeySpace.Listener listener) {
        return proxy(
                KeySpace.Listener.class,
                (_, method, arguments) -> {
                    feeds.await();
                    return method.invoke(listener, arguments);
                });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private record Names(Set<NamespacedName> names) implements ResourceInformer.Listener {
        @Override
        public void put(NamespacedName name, ObjectNode object) {
            names.add(name);
        }

        @Override
        public void remove(NamespacedName name) {
            names.remove(name);
        }
    }
}
