package io.leme.gateway.cache.index;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.storage.ObjectReference;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.gateway.storage.StoredType;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.text.JsonCursor;
import io.leme.machinery.meta.selector.FieldRequirement;
import io.leme.machinery.meta.selector.LabelRequirement;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/// Turns objects and selections into terms.
///
/// A term is a hash under a secret seed, so an index tells nothing of labels and fields without the
/// key that encrypts the seed. Its lowest bit says whether it has postings. The other terms are
/// those that many objects share, and that are only tested in rows.
///
/// Threads: any.
final class IndexTerms {
    private final MessageDigest seeded;
    private final StoredType type;
    private final List<String> fields;

    /// What a selection requires of the terms of an object.
    ///
    /// @param required the object has at least one term of each set
    /// @param excluded it has none of these
    record Filter(List<Set<Long>> required, Set<Long> excluded) {}

    /// @param fields the selectable fields that have terms
    IndexTerms(byte[] seed, StoredType type, List<String> fields) {
        this.type = type;
        this.fields = List.copyOf(fields);
        try {
            this.seeded = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException(missing);
        }
        seeded.update(seed);
    }

    static boolean hasPostings(long term) {
        return (term & 1) == 1;
    }

    /// The terms of an object, sorted.
    long[] of(ApiObject object) {
        LongStream.Builder terms = LongStream.builder();
        ObjectReference.of(object).forEach(each -> terms.add(reference(each)));
        if (object.readError() == null) {
            var labels = new JsonCursor(object.labelsJson(), 0);
            boolean hasLabels = labels.enter('{');
            while (hasLabels && labels.nextField()) {
                String key = labels.string();
                terms.add(label(key, labels.scalar().asText(""))).add(presence(key));
            }
            if (!fields.isEmpty()) {
                ObjectNode view = object.view();
                fields.forEach(each -> terms.add(field(each, type.fields().apply(view, each))));
            }
        }
        long[] sorted = terms.build().toArray();
        Arrays.sort(sorted);
        return sorted;
    }

    Filter of(SelectionPredicate selection) {
        var filter = new Filter(new ArrayList<>(), new HashSet<>());
        selection.reference().ifPresent(each -> filter.required.add(Set.of(reference(each))));
        for (LabelRequirement each : selection.labels().requirements()) {
            switch (each) {
                case LabelRequirement.In(var key, var values) ->
                        filter.required.add(labels(key, values));
                case LabelRequirement.NotIn(var key, var values) ->
                        filter.excluded.addAll(labels(key, values));
                case LabelRequirement.DoesNotExist(var key) -> filter.excluded.add(presence(key));
                case LabelRequirement.Exists _, LabelRequirement.Compared _ ->
                        filter.required.add(Set.of(presence(each.key())));
            }
        }
        selection.fields().requirements().stream()
                .filter(each -> fields.contains(each.field()))
                .forEach(each -> add(each, selection.hasReading(), filter));
        return filter;
    }

    /// @param completed whether the selection sees the object pruned and with its defaults. A field
    ///   may then have any value if none is stored, and none whatever is stored.
    private void add(FieldRequirement requirement, boolean completed, Filter filter) {
        long term = field(requirement.field(), requirement.value());
        if (completed) {
            if (requirement.equal() && !requirement.value().isEmpty()) {
                filter.required.add(Set.of(term, field(requirement.field(), "")));
            }
        } else if (requirement.equal()) {
            filter.required.add(Set.of(term));
        } else {
            filter.excluded.add(term);
        }
    }

    /// Whether the type has no selectable field that these terms lack.
    boolean coversAllFields() {
        return fields.containsAll(type.fieldLabels().get());
    }

    long reference(ObjectReference reference) {
        return hash("r" + reference.text(), true);
    }

    private Set<Long> labels(String key, Set<String> values) {
        return values.stream().map(value -> label(key, value)).collect(Collectors.toSet());
    }

    private long label(String key, String value) {
        return hash("l" + key + "=" + value, true);
    }

    private long presence(String key) {
        return hash("k" + key, false);
    }

    private long field(String field, String value) {
        return hash("f" + field + "=" + value, !value.isEmpty() || !type.definitionKey().isEmpty());
    }

    private long hash(String text, boolean posted) {
        try {
            byte[] digest =
                    ((MessageDigest) seeded.clone()).digest(text.getBytes(StandardCharsets.UTF_8));
            return (ByteBuffer.wrap(digest).getLong() << 1) | (posted ? 1 : 0);
        } catch (CloneNotSupportedException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
