package io.leme.gateway.history.diff;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.meta.ObjectMeta;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Reads the objects that an undo depends on, with the rights of whoever asks for the plan.
public interface Referents {
    /// The codes of failures that pass. They fail the plan, while all others make an object
    /// [Lookup.Unknown].
    Set<Integer> TRANSIENT_CODES = Set.of(429, 503, 504);

    Lookup now(Referent referent);

    /// At the moment of the version that the undo brings back.
    Lookup then(Referent referent);

    /// The revision of that moment.
    long revision();

    /// The first keys that a namespace has now; empty if the user may not list them.
    Optional<List<String>> keys(ObjectMeta namespace, int limit);

    /// The result of a read.
    sealed interface Lookup {
        record Found(JsonNode object) implements Lookup {}

        record Absent() implements Lookup {}

        /// The user may not read the object, whether it exists or not, or it can't be read.
        record Unknown() implements Lookup {}
    }
}
