package io.leme.gateway.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.client.history.Change;
import io.leme.client.history.Moment;
import io.leme.client.history.Position;
import io.leme.client.history.Stamp;
import io.leme.client.kv.Author;
import io.leme.gateway.history.diff.DiffLimits;
import io.leme.gateway.registry.TableColumn;
import io.leme.machinery.meta.JsonFields;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.meta.ObjectMeta;
import java.util.stream.Collectors;

/// The kind `Change`: its JSON and its table.
final class ChangeJson {
    static final String KIND = "Change";
    private static final int SHOWN_PATHS = 2;

    private ChangeJson() {}

    static ObjectNode of(
            HistorySources sources, Change change, ObjectVersions versions, DiffLimits limits) {
        Position position = change.position();
        ObjectNode json =
                HistoryGroup.object(KIND, position.revision() + "." + position.subRevision());
        Stamp stamp = change.stamp();
        MomentName.write(
                new Moment(position.revision(), stamp == null ? null : stamp.time(), 0), json);
        versions.describe(sources, json);
        if (stamp != null) {
            ObjectMeta.of(json).set("creationTimestamp", KubernetesTime.seconds(stamp.time()));
            writeAuthor(stamp, json.putObject("author"));
        }
        if (json.path("author").isEmpty()) {
            versions.fieldManager().ifPresent(name -> json.putObject("author").put("client", name));
        }
        json.put("heartbeat", versions.isHeartbeat());
        versions.differences(sources, limits).writeTo(json);
        return json;
    }

    private static void writeAuthor(Stamp stamp, ObjectNode json) {
        Author author = stamp.author();
        JsonFields.putUnlessEmpty(json, "user", author.user());
        JsonFields.putUnlessEmpty(json, "impersonator", author.impersonator());
        JsonFields.putUnlessEmpty(json, "client", author.client());
        JsonFields.putUnlessEmpty(json, "verb", author.verb());
        JsonFields.putUnlessEmpty(json, "auditID", author.auditId());
        JsonFields.putUnlessEmpty(json, "storeUser", stamp.storeUser());
    }

    static TableColumn[] columns() {
        return new TableColumn[] {
            TableColumn.NAME,
            field("Time", "When the change was written.", "/time"),
            field("Type", "Added, Modified or Deleted.", "/type"),
            field("Namespace", "The namespace of the object.", "/object/namespace"),
            TableColumn.text(
                    "Object",
                    "The resource and name of the object.",
                    change ->
                            change.at("/object/resource").asText()
                                    + "/"
                                    + change.at("/object/name").asText()),
            field("User", "Who has made the change.", "/author/user"),
            field("Client", "The program of that user.", "/author/client").wide(),
            field("Verb", "The verb of the request.", "/author/verb").wide(),
            TableColumn.text("Fields", "The first fields that differ.", ChangeJson::paths)
        };
    }

    private static TableColumn field(String name, String description, String pointer) {
        return TableColumn.text(name, description, change -> change.at(pointer).asText("<none>"));
    }

    private static String paths(ObjectNode change) {
        JsonNode differences = change.path("differences");
        if (differences.isEmpty()) {
            return change.has("unreadable") ? "<unreadable>" : "<none>";
        }
        int more = differences.size() + change.path("omitted").asInt() - SHOWN_PATHS;
        return differences
                        .valueStream()
                        .limit(SHOWN_PATHS)
                        .map(each -> each.path("path").asText())
                        .collect(Collectors.joining(","))
                + (more > 0 ? " + " + more + " more..." : "");
    }
}
