package io.leme.gateway.cache.objects;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.storage.ObjectReference;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.gateway.storage.StoredType;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.text.TextTree;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Objects of one type with their indexes, whose memory is counted in the budget.
///
/// Threads: any. Changes take the lock of the set, and never wait for the store.
public final class ObjectSet {
    private static final String NODE_NAME = "spec.nodeName";

    /// The memory of an object beside its text: its name and fields, and its entries here.
    public static final long OBJECT_BYTES = 600;

    private final StoredType type;
    private final MemoryBudget budget;
    private final TextPolicy policy;
    private final boolean indexesNodes;
    private final SharedTexts shared = new SharedTexts();
    private final TextTree.Series series = new TextTree.Series();
    private final Map<String, EntryTree> byTerm = new ConcurrentHashMap<>();
    private final Map<String, Long> usage = new ConcurrentHashMap<>();
    private volatile EntryTree entries = EntryTree.EMPTY;
    private volatile long bytes;

    /// The memory of the entries' own texts.
    private long textBytes;

    private boolean dropped;

    public ObjectSet(StoredType type, MemoryBudget budget) {
        this.type = type;
        this.budget = budget;
        this.policy = TextPolicy.of(type.resource());
        // The fields of a custom type may change their meaning.
        this.indexesNodes =
                type.definitionKey().isEmpty() && type.fieldLabels().get().contains(NODE_NAME);
    }

    /// The values by which an object is indexed: its node and its references. Too many objects are
    /// collectable for that to be one.
    private List<String> termsOf(ApiObject object) {
        List<String> terms = new ArrayList<>();
        ObjectMeta meta = object.meta();
        if (indexesNodes) {
            // Reads the node and the owners from one view, because scanning a large pod is slow.
            ObjectNode view = object.view(series);
            terms.add(NODE_NAME + object.field(NODE_NAME, type.fields(), view));
            meta = ObjectMeta.of(view);
        }
        for (ObjectReference each : ObjectReference.of(object, meta)) {
            if (!each.equals(ObjectReference.COLLECTABLE)) {
                terms.add(each.text());
            }
        }
        terms.replaceAll(String::intern);
        return List.copyOf(terms);
    }

    /// Adds or replaces an object, and makes its text compact.
    ///
    /// @param object without a tree
    public synchronized void put(ApiObject object) {
        String path = object.name().path();
        CacheEntry old = entries.find(path);
        List<String> terms = termsOf(object);
        DeltaText delta =
                mayShare(object) ? shared.add(object, old == null ? null : old.delta()) : null;
        int own = delta == null ? object.heldBytes() : delta.ownBytes();
        replace(old, new CacheEntry(path, object, delta, terms, own));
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
            release(old, List.of());
            publish();
        }
    }

    private void replace(@Nullable CacheEntry old, CacheEntry entry) {
        entries = entries.with(entry);
        for (String term : entry.terms()) {
            byTerm.put(term, byTerm.getOrDefault(term, EntryTree.EMPTY).with(entry));
        }
        count(entry, 1);
        if (old != null) {
            release(old, entry.terms());
        }
        publish();
    }

    /// @param kept the terms of the entry that has taken its place
    private void release(CacheEntry old, List<String> kept) {
        for (String term : old.terms()) {
            if (!kept.contains(term)) {
                byTerm.computeIfPresent(
                        term,
                        (_, others) -> others.size() == 1 ? null : others.without(old.path()));
            }
        }
        count(old, -1);
        if (old.delta() != null) {
            shared.release(old.delta());
        }
    }

    private void count(CacheEntry entry, long sign) {
        textBytes += sign * entry.textBytes();
        usage.merge(
                entry.object().name().namespace(),
                sign * entry.object().jsonLength(),
                (had, more) -> had + more == 0 ? null : had + more);
    }

    private void publish() {
        long total = dropped ? 0 : textBytes + shared.bytes() + OBJECT_BYTES * entries.size();
        budget.addResident(total - bytes);
        bytes = total;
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

    /// All objects that a selection may match, and few others if it names a node or a reference.
    public ObjectSnapshot candidates(SelectionPredicate selection) {
        Optional<String> term =
                selection
                        .reference()
                        .filter(each -> !each.equals(ObjectReference.COLLECTABLE))
                        .map(ObjectReference::text)
                        .or(() ->
                                selection
                                        .fields()
                                        .requiredValue(NODE_NAME)
                                        .filter(_ -> indexesNodes)
                                        .map(NODE_NAME::concat));
        return new ObjectSnapshot(
                term.isPresent() ? byTerm.getOrDefault(term.get(), EntryTree.EMPTY) : entries);
    }

    public boolean mayHave(ObjectReference reference) {
        return reference.equals(ObjectReference.COLLECTABLE)
                || byTerm.containsKey(reference.text());
    }

    /// The length of the JSON of the objects of each namespace.
    public Map<String, Long> usage() {
        return usage;
    }

    /// Whether the gateway holds the objects of a type in parsed form too. Most of them decide
    /// access, and must not wait for the store.
    public static boolean isConfiguration(GroupResource resource) {
        return TextPolicy.of(resource) == TextPolicy.WHOLE;
    }

    public int size() {
        return entries.size();
    }

    public long bytes() {
        return bytes;
    }

    /// What a cache may do to the texts of a type.
    enum TextPolicy {
        /// The gateway holds these objects in parsed form too, which nothing else counts or bounds.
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
