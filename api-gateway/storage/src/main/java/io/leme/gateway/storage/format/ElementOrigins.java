package io.leme.gateway.storage.format;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Function;

/// Matches the elements of a list with those of its previous state.
final class ElementOrigins {
    /// The origin of a new element.
    static final int NONE = -1;

    private final JsonNode before;
    private final JsonNode after;
    private final int[] origins;
    private final BitSet continued = new BitSet();

    private ElementOrigins(JsonNode before, JsonNode after) {
        this.before = before;
        this.after = after;
        this.origins = new int[after.size()];
        Arrays.fill(origins, NONE);
    }

    /// Equal elements belong together. Others are matched by their keys, or in a list without keys
    /// by their positions.
    ///
    /// @param keys the fields that identify an element
    /// @return for each element of `after` an index in `before`, or [#NONE]
    static int[] find(JsonNode before, JsonNode after, List<String> keys) {
        var found = new ElementOrigins(before, after);
        found.matchBy(element -> element);
        if (keys.isEmpty()) {
            found.matchByPosition();
        } else {
            found.matchBy(element -> keys.stream().map(element::path).toList());
        }
        return found.origins;
    }

    private void matchBy(Function<JsonNode, Object> identity) {
        Map<Object, Queue<Integer>> open = new HashMap<>();
        for (int i = continued.nextClearBit(0);
                i < before.size();
                i = continued.nextClearBit(i + 1)) {
            open.computeIfAbsent(identity.apply(before.path(i)), _ -> new ArrayDeque<>()).add(i);
        }
        for (int i = 0; i < origins.length; i++) {
            Queue<Integer> same =
                    origins[i] == NONE ? open.get(identity.apply(after.path(i))) : null;
            if (same != null && !same.isEmpty()) {
                match(i, same.remove());
            }
        }
    }

    /// Positions count from the last matched element, so that an insertion before it shifts
    /// nothing.
    private void matchByPosition() {
        int expected = 0;
        for (int i = 0; i < origins.length; i++) {
            if (origins[i] == NONE && expected < before.size() && !continued.get(expected)) {
                match(i, expected);
            }
            if (origins[i] != NONE) {
                expected = origins[i] + 1;
            }
        }
    }

    private void match(int element, int origin) {
        origins[element] = origin;
        continued.set(origin);
    }
}
