package io.leme.machinery.codec.fields;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.ObjectMeta;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Reads and writes the list `metadata.managedFields`.
final class ManagedFieldsEntries {
    /// Maximum number of `Update` entries; the oldest are merged beyond that.
    private static final int MAX_UPDATE_ENTRIES = 10;

    private static final String FIELD = "managedFields";
    private static final String ANCIENT = "ancient-changes";

    private ManagedFieldsEntries() {}

    /// The entries before a write: those that the client sent if all are valid, else those of the
    /// live object. A list that is empty or has one empty entry resets them.
    static List<ManagedFieldsEntry> sentOrStored(ObjectNode live, ObjectNode object) {
        JsonNode sent = object.path("metadata").path(FIELD);
        if (!sent.isArray() || sent.equals(live.path("metadata").path(FIELD))) {
            return stored(live);
        }
        boolean reset = sent.size() == 1 && sent.path(0).isEmpty();
        List<ManagedFieldsEntry> read = valid(sent);
        return reset || read.size() == sent.size() ? read : stored(live);
    }

    /// The entries that can be parsed, in a list that the caller may change.
    static List<ManagedFieldsEntry> valid(JsonNode entries) {
        List<ManagedFieldsEntry> owners = new ArrayList<>();
        entries.forEach(entry -> ManagedFieldsEntry.parse(entry).ifPresent(owners::add));
        return owners;
    }

    /// @param live as it was read from the store
    static List<ManagedFieldsEntry> stored(ObjectNode live) {
        List<ManagedFieldsEntry> managers = new ArrayList<>();
        for (JsonNode entry : live.path("metadata").path(FIELD)) {
            managers.add(ManagedFieldsEntry.stored(entry));
        }
        return managers;
    }

    /// Removes the earlier entry of a manager from the list, and returns it.
    static Optional<ManagedFieldsEntry> take(
            List<ManagedFieldsEntry> managers, ManagedFieldsEntry entry) {
        for (int i = 0; i < managers.size(); i++) {
            if (managers.get(i).isSameAs(entry)) {
                return Optional.of(managers.remove(i));
            }
        }
        return Optional.empty();
    }

    /// Replaces the entries of an object by those that own anything.
    ///
    /// @param managers owned by this method from now on
    static void write(ObjectNode object, List<ManagedFieldsEntry> managers) {
        ObjectNode metadata = ObjectMeta.of(object).writable();
        managers.removeIf(each -> each.fields().isEmpty());
        if (managers.isEmpty()) {
            metadata.remove(FIELD);
            return;
        }
        if (managers.size() > MAX_UPDATE_ENTRIES) {
            mergeOldest(managers);
        }
        managers.sort(ManagedFieldsEntry.ORDER);
        ArrayNode entries = metadata.putArray(FIELD);
        managers.forEach(each -> entries.add(each.toJson()));
    }

    /// Only entries of the same version can be merged, because the version names their fields.
    private static void mergeOldest(List<ManagedFieldsEntry> managers) {
        List<ManagedFieldsEntry> updaters =
                managers.stream()
                        .filter(each -> !each.applies())
                        .sorted(
                                Comparator.comparing((ManagedFieldsEntry each) ->
                                                !each.name().equals(ANCIENT))
                                        .thenComparing(ManagedFieldsEntry.ORDER))
                        .toList();
        managers.removeIf(each -> !each.applies());
        int surplus = updaters.size() - MAX_UPDATE_ENTRIES;
        Map<String, List<ManagedFieldsEntry>> oldest = new HashMap<>();
        for (ManagedFieldsEntry each : updaters) {
            List<ManagedFieldsEntry> older =
                    oldest.computeIfAbsent(each.apiVersion(), _ -> new ArrayList<>());
            if (older.isEmpty()) {
                older.add(each);
            } else if (surplus > 0) {
                older.add(each);
                surplus--;
            } else {
                managers.add(each);
            }
        }
        oldest.values().forEach(entries -> managers.add(merged(entries)));
    }

    private static ManagedFieldsEntry merged(List<ManagedFieldsEntry> entries) {
        ManagedFieldsEntry last = entries.getLast();
        return entries.size() == 1
                ? last
                : new ManagedFieldsEntry(
                        ANCIENT, false, last.apiVersion(), last.time(), "", fieldsOf(entries));
    }

    /// The fields that any of these entries of one version owns.
    static FieldSet fieldsOf(List<ManagedFieldsEntry> entries) {
        return FieldSet.unionOf(entries.stream().map(ManagedFieldsEntry::fields).toList());
    }
}
