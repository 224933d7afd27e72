package io.leme.gateway.cache.objects;

import io.leme.gateway.storage.SelectionPredicate;
import io.leme.gateway.storage.StoredType;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.text.TextTree;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.NamespacedName;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Objects of one type with their indexes, whose memory is counted in the budget.
///
/// Threads: any. Changes take the lock of the set, and never wait for the store.
public final class ObjectSet {
    private static final String NODE_NAME = "spec.nodeName";

    /// The memory of an object beside its text: its name and fields, its entries here, and those in
    /// the graphs of owners and nodes.
    public static final long OBJECT_BYTES = 1000;

    /// One eviction ends at any of these, because changes wait for it.
    private static final int EVICTED_AT_ONCE = 16;

    private static final int FREED_AT_ONCE_BYTES = 256 * 1024;
    private static final int VISITED_AT_ONCE = 4096;

    private final StoredType type;
    private final MemoryBudget budget;
    private final TextPolicy policy;
    private final boolean indexesNodes;
    private final SharedTexts shared = new SharedTexts();
    private final TextTree.Series series = new TextTree.Series();
    private final Map<String, EntryTree> byNode = new ConcurrentHashMap<>();
    private volatile EntryTree entries = EntryTree.EMPTY;
    private volatile long bytes;
    private volatile long evictableBytes;

    /// The memory of the entries' own texts that can be evicted, and of all others.
    private long textBytes;

    private long keptBytes;

    /// The rank at which eviction goes on.
    private int hand;

    private boolean dropped;

    public ObjectSet(StoredType type, MemoryBudget budget) {
        this.type = type;
        this.budget = budget;
        this.policy = TextPolicy.of(type.resource());
        // The fields of a custom type may change their meaning.
        this.indexesNodes =
                type.definitionKey().isEmpty() && type.fieldLabels().get().contains(NODE_NAME);
    }

    /// The value by which an object is indexed. The object remembers it, so a call before [#put]
    /// takes that work out of the lock.
    public String nodeOf(ApiObject object) {
        return indexesNodes ? object.field(NODE_NAME, type.fields(), series) : "";
    }

    /// Adds or replaces an object, and makes its text compact.
    ///
    /// @param object without a tree
    public synchronized void put(ApiObject object) {
        String path = object.name().path();
        CacheEntry old = entries.find(path);
        String node = nodeOf(object);
        DeltaText delta =
                mayShare(object) ? shared.add(object, old == null ? null : old.delta()) : null;
        int own = delta == null ? object.heldBytes() : delta.ownBytes();
        replace(old, new CacheEntry(path, object, delta, node, own));
    }

    /// Lets an object that is not in the set use one of its bases.
    public synchronized void compact(ApiObject object) {
        if (mayShare(object)) {
            shared.lend(object);
        }
    }

    private boolean mayShare(ApiObject object) {
        return policy == TextPolicy.SHARED && object.readError() == null;
    }

    public synchronized void remove(NamespacedName name) {
        CacheEntry old = entries.find(name.path());
        if (old != null) {
            entries = entries.without(old.path());
            unindex(old);
            release(old);
            publish();
        }
    }

    private void replace(@Nullable CacheEntry old, CacheEntry entry) {
        entries = entries.with(entry);
        if (indexesNodes) {
            byNode.put(
                    entry.node(), byNode.getOrDefault(entry.node(), EntryTree.EMPTY).with(entry));
        }
        count(entry, entry.textBytes());
        if (old != null) {
            if (!old.node().equals(entry.node())) {
                unindex(old);
            }
            release(old);
        }
        publish();
    }

    private void unindex(CacheEntry old) {
        byNode.computeIfPresent(
                old.node(), (_, others) -> others.size() == 1 ? null : others.without(old.path()));
    }

    private void release(CacheEntry old) {
        count(old, -old.textBytes());
        if (old.delta() != null) {
            shared.release(old.delta());
        }
    }

    private void count(CacheEntry entry, int added) {
        if (isEvictable(entry)) {
            textBytes += added;
        } else {
            keptBytes += added;
        }
    }

    private boolean isEvictable(CacheEntry entry) {
        return policy != TextPolicy.WHOLE
                && entry.object().hasText()
                && entry.object().readError() == null;
    }

    private void publish() {
        evictableBytes = dropped ? 0 : textBytes + shared.bytes();
        long total = dropped ? 0 : evictableBytes + keptBytes + OBJECT_BYTES * entries.size();
        budget.addResident(total - bytes);
        bytes = total;
    }

    /// Replaces the next few objects by stubs.
    ///
    /// @return the memory that has been freed
    public synchronized long evict(StoredTexts store) {
        long before = evictableBytes;
        int evicted = 0;
        for (int i = 0; i < Math.min(entries.size(), VISITED_AT_ONCE); i++) {
            hand = (hand + 1) % entries.size();
            CacheEntry entry = entries.at(hand);
            if (isEvictable(entry)) {
                replace(entry, stubOf(entry, store));
                if (++evicted == EVICTED_AT_ONCE || before - evictableBytes > FREED_AT_ONCE_BYTES) {
                    break;
                }
            }
        }
        return before - evictableBytes;
    }

    private CacheEntry stubOf(CacheEntry entry, StoredTexts store) {
        ApiObject object = entry.object();
        int fieldBytes = 0;
        for (String label : type.fieldLabels().get()) {
            fieldBytes += Long.BYTES + object.field(label, type.fields()).length();
        }
        ApiObject stub = store.stubOf(object);
        return new CacheEntry(
                entry.path(), stub, null, entry.node(), stub.heldBytes() + fieldBytes);
    }

    /// Removes the set from the budget, when its owner discards it.
    public synchronized void drop() {
        dropped = true;
        publish();
    }

    public @Nullable ApiObject find(NamespacedName name) {
        CacheEntry entry = entries.find(name.path());
        return entry == null ? null : entry.object();
    }

    public ObjectSnapshot all() {
        return new ObjectSnapshot(entries);
    }

    /// All objects that a selection may match, and few others if it names a node.
    public ObjectSnapshot candidates(SelectionPredicate selection) {
        Optional<String> node =
                indexesNodes ? selection.fields().requiredValue(NODE_NAME) : Optional.empty();
        return new ObjectSnapshot(
                node.isPresent() ? byNode.getOrDefault(node.get(), EntryTree.EMPTY) : entries);
    }

    public int size() {
        return entries.size();
    }

    public long bytes() {
        return bytes;
    }

    /// The part of [#bytes] that eviction can free.
    public long evictableBytes() {
        return evictableBytes;
    }

    /// What a cache may do to the texts of a type.
    enum TextPolicy {
        /// The gateway holds these objects in parsed form too, which nothing else counts or bounds.
        /// Most of them decide access, and must not wait for the store.
        WHOLE,

        /// No text is kept beyond the life of its object, or has a size that depends on another
        /// one.
        UNSHARED,

        SHARED;

        static TextPolicy of(GroupResource resource) {
            return switch (resource.group()) {
                case "rbac.authorization.k8s.io",
                        "admissionregistration.k8s.io",
                        "flowcontrol.apiserver.k8s.io",
                        "apiextensions.k8s.io",
                        "apiregistration.k8s.io" ->
                        WHOLE;
                case "" -> resource.resource().equals("secrets") ? UNSHARED : SHARED;
                default -> SHARED;
            };
        }
    }
}
