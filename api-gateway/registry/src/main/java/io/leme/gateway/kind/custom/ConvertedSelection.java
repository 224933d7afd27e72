package io.leme.gateway.kind.custom;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.SelectableField;
import io.leme.gateway.storage.ListQuery;
import io.leme.gateway.storage.ObjectPage;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.ReadVersion;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.gateway.storage.WatchSignal;
import io.leme.machinery.codec.ApiObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/// Selects objects after a webhook has converted them, because it may change their labels and
/// fields. It remembers these while a cache has the stored object, so the webhook is asked only
/// once about an object that is not selected.
///
/// Threads: any, but no event loop.
final class ConvertedSelection {
    private static final int BATCH_OBJECTS = 500;

    private final CustomResourceCodec codec;
    private final List<SelectableField> fields;
    private final Map<ApiObject, Attributes> known =
            Collections.synchronizedMap(new WeakHashMap<>());

    private record Attributes(Map<String, String> labels, Map<String, String> fields) {
        /// Name and namespace are left to the store.
        boolean match(SelectionPredicate selection) {
            return selection.labels().matches(labels::get)
                    && selection.fields().requirements().stream()
                            .allMatch(each ->
                                    !fields.containsKey(each.field())
                                            || each.matches(fields.get(each.field())));
        }
    }

    ConvertedSelection(CustomResourceCodec codec, List<SelectableField> fields) {
        this.codec = codec;
        this.fields = fields;
    }

    CustomResourceCodec codec() {
        return codec;
    }

    ConvertedSelection ofPast() {
        return new ConvertedSelection(codec.ofPast(), fields);
    }

    /// Whether the store can't evaluate a selection.
    boolean isNeededFor(SelectionPredicate selection) {
        return codec.mayBlock() && !selection.equals(selection.byKey());
    }

    /// Reads pages of the store until it has one of served objects.
    ObjectPage list(ObjectStore store, ListQuery query) {
        SelectionPredicate selection = query.selection();
        long limit =
                query.version() instanceof ReadVersion.Any || query.takesAnyPage()
                        ? 0
                        : query.limit();
        List<ApiObject> found = new ArrayList<>();
        String token = query.continueToken();
        while (true) {
            ObjectPage page =
                    store.list(
                            new ListQuery(
                                    selection.byKey(),
                                    query.version(),
                                    limit > 0
                                            ? Math.max(limit, BATCH_OBJECTS)
                                            : ListQuery.ANY_PAGE_SIZE,
                                    token));
            List<ApiObject> items = page.items();
            for (int from = 0; from < items.size(); from += BATCH_OBJECTS) {
                select(
                        items.subList(from, Math.min(items.size(), from + BATCH_OBJECTS)),
                        selection,
                        found);
            }
            token = page.continueToken();
            if (limit > 0 && found.size() > limit) {
                found.subList((int) limit, found.size()).clear();
                token = selection.tokenAfter(found.getLast().name(), page.resourceVersion());
            }
            if (token.isEmpty() || (limit > 0 && found.size() == limit)) {
                return new ObjectPage(page.resourceVersion(), found, token, OptionalLong.empty());
            }
        }
    }

    private void select(
            List<ApiObject> stored, SelectionPredicate selection, List<ApiObject> found) {
        List<ApiObject> candidates =
                stored.stream().filter(each -> verdict(each, selection).orElse(true)).toList();
        List<ApiObject> served = codec.allToServed(candidates);
        for (int i = 0; i < served.size(); i++) {
            if (matches(candidates.get(i), served.get(i), selection)) {
                found.add(served.get(i));
            }
        }
    }

    /// The event that a change of a stored object is for a watch; null for none.
    WatchSignal.@Nullable Changed event(WatchSignal.Changed change, SelectionPredicate selection) {
        ApiObject previous = change.previous();
        ApiObject stored = change.object();
        boolean matched =
                previous != null
                        && verdict(previous, selection)
                                .orElseGet(() ->
                                        matches(previous, codec.toServed(previous), selection));
        if (verdict(stored, selection).orElse(true)) {
            ApiObject served = codec.toServed(stored);
            if (matches(stored, served, selection)) {
                return new WatchSignal.Changed(
                        previous == null || matched ? change.type() : WatchSignal.ChangeType.ADDED,
                        served);
            }
        }
        return previous != null && matched
                ? new WatchSignal.Changed(
                        WatchSignal.ChangeType.DELETED,
                        codec.toServed(previous).at(stored.resourceVersion()))
                : null;
    }

    /// Whether an object is selected; empty if only the webhook can tell.
    private Optional<Boolean> verdict(ApiObject stored, SelectionPredicate selection) {
        Attributes attributes = known.get(stored);
        if (attributes != null) {
            return Optional.of(attributes.match(selection));
        }
        return codec.needsWebhook(stored)
                ? Optional.empty()
                : Optional.of(selection.matches(codec.toServed(stored), this::text));
    }

    private boolean matches(ApiObject stored, ApiObject served, SelectionPredicate selection) {
        if (!served.equals(stored) && !known.containsKey(stored)) {
            ObjectNode view = served.view();
            Map<String, String> labels = new HashMap<>();
            view.at("/metadata/labels")
                    .properties()
                    .forEach(each ->
                            labels.put(each.getKey().intern(), each.getValue().asText().intern()));
            Map<String, String> values = new HashMap<>();
            fields.forEach(each -> values.put(each.label(), each.text().apply(view).intern()));
            known.put(stored, new Attributes(Map.copyOf(labels), Map.copyOf(values)));
        }
        return selection.matches(served, this::text);
    }

    private String text(ObjectNode object, String label) {
        return SelectableField.text(fields, object, label);
    }
}
