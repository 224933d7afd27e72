package io.leme.gateway.storage.watch;

import io.leme.gateway.storage.SelectionPredicate;
import io.leme.gateway.storage.WatchQuery;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.selector.FieldRequirement;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiStatus;
import io.leme.machinery.workqueue.WorkGate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// The open watches of one cached type, indexed by the namespace and by one field whose value they
/// require, as in kube-apiserver's cacher. A change is offered only to those whose key it has
/// before or after.
///
/// Threads: the cache makes one call at a time. A watch removes itself when it ends, on any thread.
public final class OpenWatches {
    private static final String NAME = "metadata.name";
    private static final String NAMESPACE = "metadata.namespace";

    /// Stands for all namespaces, for no field, and for the value of no field.
    private static final String ANY = "";

    private final WatchedType source;
    private final ChangeHistory history;
    private final IntConsumer count;

    private final Map<IndexedField, Map<Key, Set<CursorWatch>>> index = new HashMap<>();

    private record IndexedField(String label, UnaryOperator<ApiObject> reading) {}

    private record Key(String namespace, String value) {}

    /// @param count receives 1 for each watch that opens, and -1 for each that ends
    public OpenWatches(WatchedType source, IntConsumer count) {
        this.source = source;
        this.history = source.history();
        this.count = count;
    }

    /// @param state delivered first, as ADDED
    /// @param after revision of `state`, or the one that the client has
    public CursorWatch open(WatchQuery query, List<ApiObject> state, long after) {
        var watch = new CursorWatch(source, query, state, after);
        SelectionPredicate selection = query.selection();
        FieldRequirement indexed = indexedField(selection);
        var key = new Key(namespace(selection), indexed.value());
        index.values().removeIf(Map::isEmpty);
        Map<Key, Set<CursorWatch>> byKey =
                index.computeIfAbsent(
                        new IndexedField(indexed.field(), selection.reading()),
                        _ -> new ConcurrentHashMap<>());
        byKey.compute(
                key,
                (_, known) -> {
                    Set<CursorWatch> watches =
                            known == null ? ConcurrentHashMap.newKeySet(1) : known;
                    watches.add(watch);
                    return watches;
                });
        count.accept(1);
        watch.onEnd(() -> {
            byKey.computeIfPresent(
                    key,
                    (_, watches) -> watches.remove(watch) && watches.isEmpty() ? null : watches);
            count.accept(-1);
        });
        if (WorkGate.currentEpoch()
                .filter(epoch -> epoch.isOver() || after < epoch.firstRevision())
                .isPresent()) {
            watch.fail(afterReset());
        }
        return watch;
    }

    private static String namespace(SelectionPredicate selection) {
        return selection.namespace().isEmpty()
                ? selection.fields().requiredValue(NAMESPACE).orElse(ANY)
                : selection.namespace();
    }

    private static FieldRequirement indexedField(SelectionPredicate selection) {
        if (selection.name().isPresent()) {
            return new FieldRequirement(NAME, true, selection.name().get());
        }
        return selection.fields().requirements().stream()
                .filter(each -> each.equal() && !each.field().equals(NAMESPACE))
                .findFirst()
                .orElseGet(() -> new FieldRequirement(ANY, true, ANY));
    }

    /// Adds all changes of a revision to the history, and offers them to the watches.
    public void publish(List<ObjectChange> changes, long nanos) {
        ChangeHistory.Entry entry = history.append(changes, nanos);
        for (ObjectChange change : changes) {
            index.forEach((field, byKey) -> {
                if (!byKey.isEmpty()) {
                    offer(entry, change, field, byKey);
                }
            });
        }
        advance(entry.revision());
    }

    private void offer(
            ChangeHistory.Entry entry,
            ObjectChange change,
            IndexedField field,
            Map<Key, Set<CursorWatch>> byKey) {
        String before = value(change.before(), field);
        String after = value(change.after(), field);
        Consumer<CursorWatch> offer = watch -> watch.offer(entry, change);
        if (before != null) {
            visit(byKey, change.name().namespace(), before, offer);
        }
        if (after != null && !after.equals(before)) {
            visit(byKey, change.name().namespace(), after, offer);
        }
    }

    private @Nullable String value(@Nullable ApiObject state, IndexedField field) {
        if (state == null) {
            return null;
        }
        return field.label.equals(ANY)
                ? ANY
                : field.reading.apply(state).field(field.label, source.type().fields());
    }

    private static void visit(
            Map<Key, Set<CursorWatch>> byKey,
            String namespace,
            String value,
            Consumer<CursorWatch> action) {
        byKey.getOrDefault(new Key(ANY, value), Set.of()).forEach(action);
        if (!namespace.equals(ANY)) {
            byKey.getOrDefault(new Key(namespace, value), Set.of()).forEach(action);
        }
    }

    /// Records that the type has no further change up to a revision. No watch is visited.
    public void advance(long reached) {
        history.advance(Math.max(reached, history.revision()));
    }

    /// Goes on at a later revision. The watches read the changes up to it from the store.
    public void skipTo(long reached) {
        long after = history.revision();
        if (reached > after) {
            history.skipTo(reached);
            forEach(watch -> watch.offerGap(after, reached));
            advance(reached);
        }
    }

    /// Restarts at a revision. The watches end with 410, so that their clients list again.
    public void restartAt(long reached) {
        ApiStatus expired = ApiErrors.tooOldResourceVersion(history.revision(), reached).status();
        forEach(watch -> watch.fail(expired));
        history.restartAt(reached);
    }

    /// Ends the watches of clients with 410, so that they list again. Informers of this process go
    /// on, and get the restored objects as changes.
    public void expireForReset() {
        ApiStatus expired = afterReset();
        forEach(watch -> {
            if (watch.endsAtReset()) {
                watch.fail(expired);
            }
        });
    }

    private static ApiStatus afterReset() {
        return ApiErrors.expired("too old resource version: the cluster was reset").status();
    }

    /// Whether the informers of this process have dealt with all changes so far.
    public boolean areInformersDrained() {
        return index.values().stream()
                .flatMap(byKey -> byKey.values().stream())
                .flatMap(Set::stream)
                .allMatch(watch -> watch.endsAtReset() || watch.isDrained());
    }

    /// Ends all watches.
    public void close() {
        forEach(CursorWatch::close);
    }

    private void forEach(Consumer<CursorWatch> action) {
        index.values().forEach(byKey -> byKey.values().forEach(each -> each.forEach(action)));
    }
}
