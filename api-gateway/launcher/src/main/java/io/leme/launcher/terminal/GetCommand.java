package io.leme.launcher.terminal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.common.cli.CommandLine;
import io.leme.common.cli.Printable;
import io.leme.common.cli.UsageException;
import io.leme.launcher.terminal.api.ApiPath;
import io.leme.launcher.terminal.api.ClusterConnection;
import io.leme.launcher.terminal.api.HistoryClient;
import io.leme.launcher.terminal.api.ResourceType;
import io.leme.launcher.terminal.api.TerminalFailure;
import io.leme.launcher.terminal.text.Documents;
import io.leme.launcher.terminal.text.Output;
import io.leme.launcher.terminal.text.Terminal;
import io.leme.machinery.meta.selector.FieldSelector;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.meta.status.ApiException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// `leme get`: `kubectl get` at a moment of the past.
final class GetCommand extends ApiCommand {
    private static final String TABLE = "application/json;as=Table;v=v1;g=meta.k8s.io";
    private static final String PAGE_SIZE = "2000";

    private enum Format {
        TABLE,
        WIDE,
        YAML,
        JSON,
        NAME
    }

    /// Reads the objects of a target: a single one, or the pages of a list.
    private interface Pages {
        void read(ObjectTarget target, String accept, Consumer<ObjectNode> reader);
    }

    private final TargetOptions selection = TargetOptions.of(line);
    private final Format format = line.choice("--output", Format.class);
    private final String labels = line.text("--selector");
    private final String fields = line.text("--field-selector");
    private final boolean withoutHeaders = line.isOn("--no-headers");
    private final boolean withManagedFields = line.isOn("--show-managed-fields");

    GetCommand(CommandLine line) {
        super(line);
        if (selection.words().isEmpty()) {
            throw new UsageException("name a type, such as pods");
        }
        try {
            var _ = LabelSelector.parse(labels);
            var _ = FieldSelector.parse(fields);
        } catch (ApiException invalid) {
            throw new UsageException("invalid selector: " + invalid.getMessage());
        }
    }

    @Override
    void run(Terminal terminal, ClusterConnection api) {
        var history = new HistoryClient(api, terminal);
        String moment = TypedMoment.name(line, "--at", history);
        List<ObjectTarget> targets = selection.all(api);
        if (!targets.getFirst().name().isEmpty() && !(labels + fields).isEmpty()) {
            throw new UsageException("a selector can't be combined with a name");
        }
        String fixed = history.fixed(moment);
        Pages pages =
                (target, accept, reader) ->
                        history.readPages(
                                path(fixed, target),
                                accept,
                                page -> {
                                    reader.accept(page);
                                    return true;
                                });
        if (format != Format.TABLE && format != Format.WIDE) {
            printObjects(targets, pages, terminal.out());
        } else if (!printTables(targets, pages, terminal.out())) {
            String namespace = targets.getFirst().namespace();
            terminal.note(
                    "No resources found"
                            + (namespace.isEmpty() ? "" : " in " + namespace + " namespace")
                            + ".");
        }
        if (api.hasWarned("decoded are left out")) {
            throw new TerminalFailure("the list is incomplete, because some objects can't be read");
        }
    }

    private ApiPath path(String moment, ObjectTarget target) {
        ApiPath path = HistoryClient.at(moment, target.path());
        return target.name().isEmpty()
                ? path.with("labelSelector", labels)
                        .with("fieldSelector", fields)
                        .with("limit", PAGE_SIZE)
                : path;
    }

    private boolean printTables(List<ObjectTarget> targets, Pages pages, Output out) {
        boolean kinds = targets.stream().map(ObjectTarget::type).distinct().count() > 1;
        var layout =
                new ObjectTable.Layout(
                        format == Format.WIDE, selection.allNamespaces(), kinds, !withoutHeaders);
        Map<ResourceType, ObjectTable> tables = new LinkedHashMap<>();
        for (ObjectTarget target : targets) {
            pages.read(
                    target,
                    TABLE,
                    tables.computeIfAbsent(target.type(), type -> new ObjectTable(type, layout))
                            ::add);
        }
        List<ObjectTable> filled =
                tables.values().stream().filter(each -> !each.isEmpty()).toList();
        for (int i = 0; i < filled.size(); i++) {
            out.print(i == 0 || withoutHeaders ? "" : "\n");
            filled.get(i).print(out);
        }
        return !filled.isEmpty();
    }

    private void printObjects(List<ObjectTarget> targets, Pages pages, Output out) {
        List<ObjectNode> objects = new ArrayList<>();
        for (ObjectTarget target : targets) {
            pages.read(
                    target,
                    ClusterConnection.JSON,
                    page -> {
                        for (JsonNode each :
                                target.name().isEmpty()
                                        ? page.path("items")
                                        : List.<JsonNode>of(page)) {
                            if (format == Format.NAME) {
                                out.line(
                                        Printable.of(
                                                target.type()
                                                        .qualifiedName(
                                                                each.path("metadata")
                                                                        .path("name")
                                                                        .asText())));
                            } else if (each instanceof ObjectNode object) {
                                objects.add(shown(object, target.type()));
                            }
                        }
                    });
        }
        ObjectNode document =
                targets.size() == 1 && !targets.getFirst().name().isEmpty() && !objects.isEmpty()
                        ? objects.getFirst()
                        : list(objects);
        if (format == Format.JSON) {
            Documents.json(document, out);
        } else if (format == Format.YAML) {
            Documents.yaml(document, out);
        }
    }

    /// The items of a list lack their type.
    private ObjectNode shown(ObjectNode object, ResourceType type) {
        object.put("apiVersion", type.resource().groupVersion().toString())
                .put("kind", type.kind());
        if (!withManagedFields) {
            object.withObjectProperty("metadata").remove("managedFields");
        }
        return object;
    }

    private static ObjectNode list(List<ObjectNode> objects) {
        ObjectNode list =
                JsonNodeFactory.instance.objectNode().put("apiVersion", "v1").put("kind", "List");
        list.putObject("metadata").put("resourceVersion", "");
        list.putArray("items").addAll(objects);
        return list;
    }
}
