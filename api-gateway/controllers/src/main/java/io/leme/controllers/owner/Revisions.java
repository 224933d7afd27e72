package io.leme.controllers.owner;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.apiclient.KubeObject;
import java.util.List;
import java.util.stream.Stream;

/// The revisions of a set.
///
/// @param latest holds the present template of the set
/// @param older all others, the oldest first
/// @param collisionCount for the status of the set
public record Revisions(KubeObject latest, List<KubeObject> older, int collisionCount) {
    public Revisions {
        older = List.copyOf(older);
    }

    /// The revision of this name, or the latest if there is none.
    public KubeObject namedOrLatest(String name) {
        return older.stream().filter(each -> each.name().equals(name)).findAny().orElse(latest);
    }

    /// The latest revision, and older ones that hold the same template.
    public Stream<KubeObject> equalToLatest() {
        JsonNode template = RevisionData.template(latest);
        return Stream.concat(
                Stream.of(latest),
                older.stream().filter(each -> RevisionData.holds(each, template)));
    }
}
