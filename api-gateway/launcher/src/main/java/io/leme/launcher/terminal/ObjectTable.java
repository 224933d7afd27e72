package io.leme.launcher.terminal;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.launcher.terminal.api.ResourceType;
import io.leme.launcher.terminal.text.AlignedTable;
import io.leme.launcher.terminal.text.Output;
import io.leme.machinery.meta.status.GoText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/// Prints the pages of a server's `Table` as `kubectl get` does.
final class ObjectTable {
    /// @param wide whether the columns of lower priority are shown
    /// @param kinds whether names have their kind before them
    record Layout(boolean wide, boolean namespaces, boolean kinds, boolean headers) {}

    private final ResourceType type;
    private final Layout layout;
    private final AlignedTable table = new AlignedTable();
    private boolean empty = true;

    ObjectTable(ResourceType type, Layout layout) {
        this.type = type;
        this.layout = layout;
    }

    void add(JsonNode page) {
        JsonNode columns = page.path("columnDefinitions");
        for (JsonNode row : page.path("rows")) {
            if (empty && layout.headers()) {
                add(
                        "NAMESPACE",
                        columns,
                        i -> columns.path(i).path("name").asText().toUpperCase(Locale.ROOT));
            }
            empty = false;
            String namespace = row.path("object").path("metadata").path("namespace").asText();
            add(namespace, columns, i -> cell(columns.path(i), row.path("cells").path(i)));
        }
    }

    boolean isEmpty() {
        return empty;
    }

    void print(Output out) {
        table.print(out);
    }

    private void add(String namespace, JsonNode columns, IntFunction<String> cells) {
        List<String> row = new ArrayList<>();
        if (layout.namespaces() && type.namespaced()) {
            row.add(namespace);
        }
        IntStream.range(0, columns.size())
                .filter(i -> layout.wide() || columns.path(i).path("priority").asInt() == 0)
                .mapToObj(cells)
                .forEachOrdered(row::add);
        table.add(row);
    }

    private String cell(JsonNode column, JsonNode cell) {
        String text = cell.isContainerNode() ? GoText.map(cell) : cell.asText("");
        if (layout.kinds() && column.path("format").asText().equals("name")) {
            return type.qualifiedName(text);
        }
        return text.replaceFirst("(?s)[\\f\\n\\r].*", "...");
    }
}
