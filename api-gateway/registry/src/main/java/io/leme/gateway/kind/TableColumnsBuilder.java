package io.leme.gateway.kind;

import com.fasterxml.jackson.core.JsonPointer;
import io.leme.gateway.kind.cell.CellFunctions;
import io.leme.gateway.registry.TableColumn;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/// Builds the table columns of one kind from their lines in the table of kinds.
final class TableColumnsBuilder {
    private static final Map<String, TableColumn.Cell> FUNCTIONS = CellFunctions.byName();
    private static final TableColumn CREATED_AT =
            TableColumn.of(
                    "Created At",
                    "date",
                    "When the object was created.",
                    (object, _) -> object.path("metadata").path("creationTimestamp"));

    private final List<TableColumn> columns = new ArrayList<>(List.of(TableColumn.NAME));
    private boolean hasAge;

    /// @param written `TITLE: CELL WORDS`
    void add(String written) {
        int colon = written.indexOf(": ");
        String title = written.substring(0, colon);
        String[] source = written.substring(colon + 2).split(" ");
        List<String> words = Arrays.asList(source).subList(1, source.length);
        TableColumn column =
                new TableColumn(
                        title,
                        type(words),
                        words.contains("name") ? "name" : "",
                        title + " of the object.",
                        0,
                        cell(source[0], words));
        columns.add(words.contains("wide") ? column.wide() : column);
    }

    /// Sets the cell function of the first column, which is the name by default.
    void nameCell(String cell) {
        columns.set(0, TableColumn.NAME.withCell(cell(cell, List.of())));
    }

    void age() {
        columns.add(TableColumn.AGE);
        hasAge = true;
    }

    void createdAt() {
        columns.add(CREATED_AT);
        hasAge = true;
    }

    /// Omits the column with the age.
    void withoutAge() {
        hasAge = true;
    }

    List<TableColumn> build() {
        if (!hasAge) {
            age();
        }
        return List.copyOf(columns);
    }

    private static String type(List<String> words) {
        if (words.contains("integer")) {
            return "integer";
        }
        return words.contains("boolean") ? "boolean" : "string";
    }

    private static TableColumn.Cell cell(String source, List<String> words) {
        if (source.startsWith("@")) {
            TableColumn.Cell function = FUNCTIONS.get(source.substring(1));
            if (function == null) {
                throw new IllegalArgumentException("no such cell: " + source);
            }
            return function;
        }
        return CellFunctions.ofField(
                JsonPointer.compile(source),
                words.isEmpty() ? "" : words.getFirst(),
                absent(words));
    }

    private static String absent(List<String> words) {
        for (String word : List.of("none", "unset", "unknown")) {
            if (words.contains(word)) {
                return "<" + word + ">";
            }
        }
        return words.contains("absent") ? "N/A" : "";
    }
}
