package io.leme.controllers.endpoint;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.apiclient.KubeObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;

/// Distributes endpoints over slices so that few slices are written: an endpoint stays in its
/// slice, and new ones go first into slices that change anyway.
final class SlicePlan {
    private final int maxPerSlice;
    private final Map<KubeObject, SliceContent> kept = new LinkedHashMap<>();
    private final List<SliceContent> created = new ArrayList<>();
    private final List<KubeObject> deleted;

    /// @param wanted one entry for each address type and set of ports; an entry without endpoints
    ///   gets one empty slice
    SlicePlan(List<KubeObject> existing, List<SliceContent> wanted, int maxPerSlice) {
        this.maxPerSlice = maxPerSlice;
        this.deleted = new ArrayList<>(existing);
        deleted.sort(Comparator.comparing(KubeObject::name));
        wanted.forEach(this::distribute);
        created.removeIf(this::reuseDeleted);
    }

    /// The existing slices that stay, with their new content, which may be the same.
    Map<KubeObject, SliceContent> kept() {
        return kept;
    }

    List<SliceContent> created() {
        return created;
    }

    List<KubeObject> deleted() {
        return deleted;
    }

    private void distribute(SliceContent wanted) {
        Map<String, JsonNode> unplaced = new LinkedHashMap<>();
        wanted.endpoints().forEach(endpoint -> unplaced.put(identity(endpoint), endpoint));
        List<List<JsonNode>> changed = new ArrayList<>();
        List<List<JsonNode>> unchanged = new ArrayList<>();
        for (KubeObject slice : List.copyOf(deleted)) {
            SliceContent before = SliceContent.of(slice);
            List<JsonNode> staying =
                    before.isCompatible(wanted) ? takeStaying(before, unplaced) : List.of();
            if (!staying.isEmpty()) {
                deleted.remove(slice);
                kept.put(slice, before.with(staying));
                (staying.equals(before.endpoints()) ? unchanged : changed).add(staying);
            }
        }
        Queue<JsonNode> rest = new ArrayDeque<>(unplaced.values());
        changed.forEach(endpoints -> fill(endpoints, rest));
        while (!rest.isEmpty()) {
            List<JsonNode> target =
                    unchanged.stream()
                            .filter(endpoints -> endpoints.size() + rest.size() <= maxPerSlice)
                            .max(Comparator.comparingInt(List::size))
                            .orElseGet(() -> newSlice(wanted));
            fill(target, rest);
        }
        if (wanted.endpoints().isEmpty()) {
            created.add(wanted);
        }
    }

    private static List<JsonNode> takeStaying(SliceContent before, Map<String, JsonNode> unplaced) {
        List<JsonNode> staying = new ArrayList<>();
        for (JsonNode endpoint : before.endpoints()) {
            JsonNode current = unplaced.remove(identity(endpoint));
            if (current != null) {
                staying.add(current);
            }
        }
        return staying;
    }

    private List<JsonNode> newSlice(SliceContent wanted) {
        List<JsonNode> endpoints = new ArrayList<>();
        created.add(wanted.with(endpoints));
        return endpoints;
    }

    private void fill(List<JsonNode> endpoints, Queue<JsonNode> rest) {
        while (endpoints.size() < maxPerSlice && !rest.isEmpty()) {
            endpoints.add(rest.remove());
        }
    }

    /// Puts new content into a slice that would be deleted, which saves a write. The address type
    /// must match, because it is immutable.
    private boolean reuseDeleted(SliceContent content) {
        for (KubeObject slice : deleted) {
            if (slice.tree().path("addressType").asText("").equals(content.addressType())) {
                deleted.remove(slice);
                kept.put(slice, content);
                return true;
            }
        }
        return false;
    }

    /// Includes the name of the pod, because pods with `hostNetwork` share their node's address.
    private static String identity(JsonNode endpoint) {
        return endpoint.path("addresses").path(0).asText("")
                + " "
                + endpoint.path("targetRef").path("name").asText("");
    }
}
