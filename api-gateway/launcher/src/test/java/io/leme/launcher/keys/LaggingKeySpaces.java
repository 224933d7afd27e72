package io.leme.launcher.keys;

import static io.leme.client.kv.ByteSequence.utf8;
import static io.leme.launcher.keys.TestCallers.caller;

import com.google.protobuf.ByteString;
import io.leme.client.LemeClient;
import io.leme.gateway.keys.space.KeyLimits;
import io.leme.gateway.keys.space.KeySpaces;
import io.leme.gateway.keys.space.NamespaceKeys;
import io.leme.gateway.keys.space.SpaceContext;
import io.leme.gateway.keys.store.KeyCalls;
import io.leme.gateway.keys.store.Operations;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.storage.SpaceWatches;
import io.leme.gateway.storage.etcd.GrpcSpaceWatches;
import io.leme.launcher.cli.TestStore;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.workqueue.WorkGate;
import io.leme.wire.rpc.RequestOp;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/// Key spaces that nothing tells of changes, as on a gateway whose caches lag, with a small heap.
abstract class LaggingKeySpaces {
    static final ByteString KEY = ByteString.copyFromUtf8("a");

    @TempDir static Path folder;
    @AutoClose static TestStore store;

    final String prefix = "/" + UUID.randomUUID();
    final AtomicLong oldest = new AtomicLong();
    volatile boolean unreachable;
    volatile LemeClient objects = store.client();
    final MemoryBudget memory = new MemoryBudget(32 << 20, System::nanoTime);
    final StoredUids namespaces = stored("namespaces");
    private final ResourceCatalog catalog =
            new ResourceCatalog(List.of(namespaces, stored("resourcequotas")));

    @AutoClose final KeySpaces spaces = spacesOn(store.client());

    @BeforeAll
    static void start() throws Exception {
        store = new TestStore(folder);
    }

    @BeforeEach
    void createNamespace() {
        createNamespace("first-uid");
    }

    private StoredUids stored(String plural) {
        return new StoredUids(plural, () -> objects, prefix, () -> unreachable);
    }

    void putLargeKeys() {
        for (int i = 0; i < 12; i++) {
            run(
                    Operations.put(
                            ByteString.copyFromUtf8("large" + i),
                            ByteString.copyFrom(new byte[1 << 20]),
                            0));
        }
    }

    KeySpaces spacesOn(LemeClient client) {
        return spacesOn(client, new GrpcSpaceWatches(client));
    }

    KeySpaces spacesOn(LemeClient client, SpaceWatches watches) {
        var calls = new KeyCalls(client, true, WorkGate.NONE, memory);
        return new KeySpaces(
                new SpaceContext(
                        calls,
                        watches,
                        prefix,
                        () -> catalog,
                        new KeyLimits(),
                        oldest::get,
                        System::nanoTime,
                        new Random()),
                _ -> {});
    }

    void createNamespace(String uid) {
        store.client().kv().put(utf8(prefix + "/namespaces/team"), utf8(uid));
    }

    NamespaceKeys.Result run(RequestOp operation) {
        return spaces.with("team", keys -> keys.run(operation, caller()));
    }
}
