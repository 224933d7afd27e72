package io.leme.gateway.kind;

import io.leme.gateway.registry.ResourceDefinition;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/// A kind, as read from the table of kinds.
///
/// @param definition names, verbs and columns
/// @param keyPrefix key prefix of its objects
/// @param names returns the problems of a name
/// @param flags flags of the kind, such as `generation`
record KindRow(
        ResourceDefinition definition,
        String keyPrefix,
        Function<String, List<String>> names,
        Set<Flag> flags) {
    /// The flags of the table.
    enum Flag {
        GENERATION,
        VERSIONED,
        UPSERT,
        LAST_STATE,
        GRACEFUL,
        ORPHANS,
        KEEPS_STATUS,
        STATUS_ONLY,
        HOLDS_OBJECTS,
        NO_NAMESPACE_SELECTOR
    }

    KindRow {
        flags = Set.copyOf(flags);
    }

    boolean is(Flag fact) {
        return flags.contains(fact);
    }
}
