package io.leme.gateway.storage.watch;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.text.JsonCursor;
import io.leme.machinery.meta.selector.FieldRequirement;
import io.leme.machinery.meta.selector.LabelRequirement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the watches that a change may concern, without visiting the others.
///
/// It is a tree in which each edge is a term of a selection, and a watch is at the end of the path
/// of its terms. A term with a set of values has an edge for each. Edges that require a value or a
/// label are looked up. Any other term, such as `!=`, is tested once for all watches below it.
///
/// Threads: any. Readers take no lock.
final class WatchIndex {
    /// Further terms are left to the watch, which tests its whole selection in any case.
    private static final int MAX_TERMS = 8;

    /// A set of values is tested instead of looked up if it would give a watch more paths.
    private static final int MAX_PATHS = 256;

    /// This is the value of an edge whose term is either met or not.
    private static final String MET = "";

    private final BiFunction<ObjectNode, String, String> fields;
    private final Branch root = new Branch();

    /// A property of an object that decides which edge it takes.
    private sealed interface Attribute {}

    /// These attributes are looked up by the object's label keys, because watches may name any
    /// number of keys.
    private sealed interface OfLabel extends Attribute {}

    private record LabelValue(String key) implements OfLabel {}

    private record LabelPresence(String key) implements OfLabel {}

    private sealed interface Evaluated extends Attribute {}

    private record ValueOfField(String field, UnaryOperator<ApiObject> reading)
            implements Evaluated {}

    private record ExcludedValue(ValueOfField of, String value) implements Evaluated {}

    private record TestedLabel(LabelRequirement requirement) implements Evaluated {}

    private record IndexTerm(Attribute attribute, Set<String> values) {
        boolean isTested() {
            return attribute instanceof TestedLabel || attribute instanceof ExcludedValue;
        }
    }

    private static final class Branch {
        final Set<CursorWatch> watches = ConcurrentHashMap.newKeySet(1);
        final Map<OfLabel, Map<String, Branch>> byLabel = new ConcurrentHashMap<>(1);
        final Map<Evaluated, Map<String, Branch>> byOther = new ConcurrentHashMap<>(1);

        boolean isEmpty() {
            return watches.isEmpty() && byLabel.isEmpty() && byOther.isEmpty();
        }

        Stream<Branch> withDescendants() {
            return Stream.concat(
                    Stream.of(this),
                    Stream.concat(byLabel.values().stream(), byOther.values().stream())
                            .flatMap(edges -> edges.values().stream())
                            .flatMap(Branch::withDescendants));
        }
    }

    WatchIndex(BiFunction<ObjectNode, String, String> fields) {
        this.fields = fields;
    }

    /// @return the number of edges on the paths of the watch
    synchronized int add(CursorWatch watch, SelectionPredicate selection) {
        return edit(root, terms(selection), watches -> watches.add(watch));
    }

    synchronized void remove(CursorWatch watch, SelectionPredicate selection) {
        var _ = edit(root, terms(selection), watches -> watches.remove(watch));
    }

    Stream<CursorWatch> all() {
        return root.withDescendants().flatMap(each -> each.watches.stream()).distinct();
    }

    /// Visits at least the watches that select the object before or after a change. A watch is
    /// visited twice if the object moves between two of its values.
    void forEachCandidate(ObjectChange change, Consumer<CursorWatch> action) {
        if (isUnreadable(change.before()) || isUnreadable(change.after())) {
            // A placeholder may be selected by its name alone.
            all().forEach(action);
            return;
        }
        Set<Branch> reached = new HashSet<>();
        collect(root, change.before(), reached);
        collect(root, change.after(), reached);
        reached.forEach(each -> each.watches.forEach(action));
    }

    private static boolean isUnreadable(@Nullable ApiObject state) {
        return state != null && state.readError() != null;
    }

    private void collect(@Nullable Branch branch, @Nullable ApiObject state, Set<Branch> reached) {
        if (branch == null || state == null) {
            return;
        }
        reached.add(branch);
        branch.byOther.forEach((attribute, edges) -> {
            String value = evaluate(attribute, state);
            collect(value == null ? null : edges.get(value), state, reached);
        });
        if (branch.byLabel.isEmpty()) {
            return;
        }
        var labels = new JsonCursor(state.labelsJson(), 0);
        boolean hasLabels = labels.enter('{');
        while (hasLabels && labels.nextField()) {
            String key = labels.string();
            String value = labels.scalar().asText("");
            collect(child(branch, new LabelValue(key), value), state, reached);
            collect(child(branch, new LabelPresence(key), MET), state, reached);
        }
    }

    private static @Nullable Branch child(Branch parent, OfLabel attribute, String value) {
        return parent.byLabel.getOrDefault(attribute, Map.of()).get(value);
    }

    private @Nullable String evaluate(Evaluated attribute, ApiObject state) {
        return switch (attribute) {
            case ValueOfField(var field, var reading) -> reading.apply(state).field(field, fields);
            case ExcludedValue(var of, var value) -> value.equals(evaluate(of, state)) ? null : MET;
            case TestedLabel(var label) -> label.matches(state.label(label.key())) ? MET : null;
        };
    }

    /// Changes the watches at the ends of all paths, and leaves no branch without a watch.
    private static int edit(
            Branch branch, List<IndexTerm> terms, Consumer<Set<CursorWatch>> change) {
        if (terms.isEmpty()) {
            change.accept(branch.watches);
            return 0;
        }
        return switch (terms.getFirst().attribute()) {
            case OfLabel label -> editEdges(branch.byLabel, label, terms, change);
            case Evaluated other -> editEdges(branch.byOther, other, terms, change);
        };
    }

    private static <A extends Attribute> int editEdges(
            Map<A, Map<String, Branch>> byAttribute,
            A attribute,
            List<IndexTerm> terms,
            Consumer<Set<CursorWatch>> change) {
        Map<String, Branch> edges =
                byAttribute.computeIfAbsent(attribute, _ -> new ConcurrentHashMap<>(1));
        int count = 0;
        for (String value : terms.getFirst().values()) {
            Branch child = edges.computeIfAbsent(value, _ -> new Branch());
            count += 1 + edit(child, terms.subList(1, terms.size()), change);
            if (child.isEmpty()) {
                edges.remove(value);
            }
        }
        if (edges.isEmpty()) {
            byAttribute.remove(attribute);
        }
        return count;
    }

    /// Puts sets late, because they repeat the rest of the path, and tested terms last.
    private static List<IndexTerm> terms(SelectionPredicate selection) {
        List<IndexTerm> terms = new ArrayList<>();
        if (!selection.namespace().isEmpty()) {
            terms.add(ofKey("metadata.namespace", selection.namespace()));
        }
        selection.name().ifPresent(name -> terms.add(ofKey("metadata.name", name)));
        for (FieldRequirement each : selection.fields().requirements()) {
            var field = new ValueOfField(each.field(), selection.reading());
            terms.add(
                    each.equal()
                            ? new IndexTerm(field, Set.of(each.value()))
                            : new IndexTerm(new ExcludedValue(field, each.value()), Set.of(MET)));
        }
        long paths = 1;
        for (LabelRequirement each : selection.labels().requirements()) {
            if (each instanceof LabelRequirement.In(var key, var values)
                    && !values.isEmpty()
                    && paths * values.size() <= MAX_PATHS) {
                paths *= values.size();
                terms.add(new IndexTerm(new LabelValue(key), values));
            } else if (each instanceof LabelRequirement.Exists) {
                terms.add(new IndexTerm(new LabelPresence(each.key()), Set.of(MET)));
            } else {
                terms.add(new IndexTerm(new TestedLabel(each), Set.of(MET)));
            }
        }
        return terms.stream()
                .distinct()
                .sorted(
                        Comparator.comparing(IndexTerm::isTested)
                                .thenComparingInt(each -> each.values().size()))
                .limit(MAX_TERMS)
                .toList();
    }

    private static IndexTerm ofKey(String field, String value) {
        return new IndexTerm(new ValueOfField(field, UnaryOperator.identity()), Set.of(value));
    }
}
