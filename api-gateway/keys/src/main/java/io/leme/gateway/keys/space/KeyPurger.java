package io.leme.gateway.keys.space;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import io.leme.client.error.StoreException;
import io.leme.client.kv.Author;
import io.leme.gateway.keys.store.KeyCalls;
import io.leme.gateway.keys.store.KeyErrors;
import io.leme.gateway.keys.store.Operations;
import io.leme.gateway.keys.store.SpaceLayout;
import io.leme.gateway.registry.ResourceInformer;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.workqueue.ExponentialBackoff;
import io.leme.machinery.workqueue.QueueThreads;
import io.leme.machinery.workqueue.WorkQueue;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.DeleteRangeRequest;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Follows the namespaces, and removes the keys and leases of those that are gone. Any number of
/// gateways may do so at once.
///
/// Other programs and clusters may have keys below the same root, so a space is removed only if it
/// has this cluster's mark, and a consistent list of all namespaces, read after the keys were seen,
/// lacks its UID. A space that has keys is marked in the background, by a gateway that has seen its
/// namespace. A periodic search finds what a gateway that has stopped has left to mark or remove.
///
/// Threads: one follows the namespaces, and one removes.
public final class KeyPurger implements ResourceInformer.Listener, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(KeyPurger.class);

    /// In the queue, in the place of a UID.
    private static final String SEARCH = "";

    private static final Duration SEARCH_INTERVAL = Duration.ofMinutes(10);

    /// Each deletion is one revision, which watchers of the store get whole.
    private static final int PAGE_KEYS = 2000;

    private final SpaceContext context;
    private final KeyCalls store;
    private final KeySpaces spaces;
    private final boolean removes;
    private final Map<String, String> uids = new ConcurrentHashMap<>();

    /// Has only the UIDs of spaces that are known to be this cluster's.
    private final WorkQueue<String> queue =
            new WorkQueue<>(
                    QueueThreads.virtual("key-purge"),
                    1,
                    ExponentialBackoff.upTo(Duration.ofSeconds(30)),
                    this::process);

    private @Nullable ResourceInformer informer;
    private boolean searching;

    private KeyPurger(SpaceContext context, KeySpaces spaces, boolean removes) {
        this.context = context;
        this.store = context.store();
        this.spaces = spaces;
        this.removes = removes;
    }

    /// @param removes false for a gateway that changes nothing by itself, and only closes key
    ///   spaces
    public static KeyPurger start(SpaceContext context, KeySpaces spaces, boolean removes) {
        var purger = new KeyPurger(context, spaces, removes);
        purger.informer = ResourceInformer.start(context.resource("namespaces"), purger);
        return purger;
    }

    @Override
    public void put(NamespacedName name, ObjectNode namespace) {
        String uid = ObjectMeta.of(namespace).uid();
        String before = uids.put(name.name(), uid);
        if (before != null && !before.equals(uid)) {
            ended(name.name(), before);
        }
    }

    @Override
    public void remove(NamespacedName name) {
        String uid = uids.remove(name.name());
        if (uid != null) {
            ended(name.name(), uid);
        }
    }

    @Override
    public void synced() {
        if (removes && !searching) {
            searching = true;
            queue.add(SEARCH);
        }
    }

    private void ended(String name, String uid) {
        spaces.ended(name, uid);
        enqueue(uid);
    }

    /// Notes that the keys of a namespace have changed, so that its space may need the mark.
    public void used(String name) {
        Optional.ofNullable(uids.get(name)).ifPresent(this::enqueue);
    }

    private void enqueue(String uid) {
        if (removes && !uid.equals(SEARCH)) {
            queue.add(uid);
        }
    }

    private boolean process(String uid) {
        try {
            if (uid.equals(SEARCH)) {
                search();
                queue.addAfter(SEARCH, SEARCH_INTERVAL);
            } else if (context.hasSpaces()
                    && (isMarked(uid) || mark(uid))
                    && !uids.containsValue(uid)) {
                purge(uid);
            }
            return true;
        } catch (StoreException failure) {
            // The watches of the store report an outage, and a store may allow the gateway only its
            // objects.
            LOG.debug("Can't mark or remove the keys of namespaces yet: {}", failure.text());
            return false;
        }
    }

    /// Reads the first key of each key space.
    private void search() {
        Set<String> existing = Set.copyOf(uids.values());
        RangeRequest.Builder request =
                Operations.prefix(ByteString.copyFromUtf8(context.root()))
                        .setLimit(1)
                        .setKeysOnly(true);
        for (RangeResponse found = store.range(request.build());
                found.getKvsCount() > 0;
                found = store.range(request.build())) {
            ByteString key = found.getKvs(0).getKey();
            Optional<String> uid = SpaceLayout.uidOf(context.root(), key);
            Optional<String> own = uid.filter(each -> existing.contains(each) || isMarked(each));
            if (own.isPresent() && !context.hasSpaces()) {
                LOG.warn(
                        "The keys below {} stay, but are not served: {}",
                        context.root(),
                        KeyErrors.NO_SPACES);
                return;
            }
            own.ifPresent(this::enqueue);
            request.setKey(
                    uid.map(each ->
                                    SpaceLayout.endOf(
                                            new SpaceLayout(context.root(), each).space()))
                            .orElse(key.concat(SpaceLayout.NO_END)));
        }
    }

    private boolean isMarked(String uid) {
        var layout = new SpaceLayout(context.root(), uid);
        return Operations.first(
                        store.range(RangeRequest.newBuilder().setKey(layout.owner()).build()))
                .filter(each -> each.getValue().equals(layout.ownerMark()))
                .isPresent();
    }

    /// @return false for an empty space, which needs no mark
    private boolean mark(String uid) {
        var layout = new SpaceLayout(context.root(), uid);
        RangeRequest first =
                Operations.prefix(layout.space()).setLimit(1).setKeysOnly(true).build();
        if (store.range(first).getKvsCount() == 0) {
            return false;
        }
        var put = PutRequest.newBuilder().setKey(layout.owner()).setValue(layout.ownerMark());
        var _ = store.write(KVGrpc.getPutMethod(), put.build(), Author.NONE);
        return true;
    }

    private void purge(String uid) {
        var layout = new SpaceLayout(context.root(), uid);
        RangeRequest keys =
                Operations.prefix(layout.space()).setLimit(PAGE_KEYS).setKeysOnly(true).build();
        RangeResponse page = store.range(keys);
        if (page.getKvsCount() == 0
                || context.resource("namespaces").list("", ListOptions.ALL).items().stream()
                        .anyMatch(each -> each.meta().uid().equals(uid))) {
            return;
        }
        while (page.getKvsCount() > 0) {
            // The records follow the keys, so their leases have no others by now. They are read
            // again, because newer etcds leave the lease out of a key without its value.
            for (KeyValue kv : page.getKvsList()) {
                if (kv.getKey().startsWith(layout.leases())) {
                    Operations.first(
                                    store.range(
                                            RangeRequest.newBuilder().setKey(kv.getKey()).build()))
                            .ifPresent(each -> store.revokeIfPresent(each.getLease()));
                }
            }
            var delete =
                    DeleteRangeRequest.newBuilder()
                            .setKey(page.getKvs(0).getKey())
                            .setRangeEnd(
                                    page.getKvsList()
                                            .getLast()
                                            .getKey()
                                            .concat(SpaceLayout.NO_END));
            var _ = store.write(KVGrpc.getDeleteRangeMethod(), delete.build(), Author.NONE);
            page = store.range(keys.toBuilder().setKey(delete.getRangeEnd()).build());
        }
    }

    @Override
    public void close() {
        Objects.requireNonNull(informer).close();
        queue.close();
    }
}
