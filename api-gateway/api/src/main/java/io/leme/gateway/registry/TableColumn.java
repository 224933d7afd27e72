package io.leme.gateway.registry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.leme.machinery.meta.ObjectMeta;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/// One column of `kubectl get`.
///
/// @param name as shown, `Name`; `kubectl` prints it in capitals
/// @param type OpenAPI type: `string`, `integer`, `boolean`, `date`
/// @param format OpenAPI format: `name` for the column that identifies the row, else usually empty
/// @param description for people
/// @param priority 0 always shown, above only with `-o wide`
/// @param cell computes the cell of an object at a given time
public record TableColumn(
        String name, String type, String format, String description, int priority, Cell cell) {
    /// Computes a cell.
    @FunctionalInterface
    public interface Cell {
        JsonNode of(ObjectNode object, Instant now);
    }

    /// The name of the object, the first column of every table.
    public static final TableColumn NAME =
            new TableColumn(
                    "Name",
                    "string",
                    "name",
                    "Name must be unique within a namespace.",
                    0,
                    (object, now) -> TextNode.valueOf(ObjectMeta.of(object).name()));

    /// Time since creation, the last column of most tables.
    public static final TableColumn AGE =
            age(
                    "Age",
                    "Time since the object was created.",
                    object -> ObjectMeta.of(object).creationTimestamp());

    public static TableColumn text(
            String name, String description, Function<ObjectNode, String> text) {
        return of(name, "string", description, (object, _) -> TextNode.valueOf(text.apply(object)));
    }

    /// The time that has passed since a time of the object.
    public static TableColumn age(
            String name, String description, Function<ObjectNode, Optional<Instant>> time) {
        Cell cell =
                (object, now) ->
                        TextNode.valueOf(
                                time.apply(object)
                                        .map(then -> HumanDuration.of(Duration.between(then, now)))
                                        .orElse("<unknown>"));
        return of(name, "string", description, cell);
    }

    /// A number in a column of numbers.
    public static TableColumn number(
            String name, String description, ToIntFunction<ObjectNode> number) {
        return of(name, "integer", description, numbers(number));
    }

    /// A number in a column of type string, as Kubernetes declares some counts.
    public static TableColumn count(
            String name, String description, ToIntFunction<ObjectNode> number) {
        return of(name, "string", description, numbers(number));
    }

    /// A column without a format that is always shown.
    public static TableColumn of(String name, String type, String description, Cell cell) {
        return new TableColumn(name, type, "", description, 0, cell);
    }

    private static Cell numbers(ToIntFunction<ObjectNode> number) {
        return (object, _) -> IntNode.valueOf(number.applyAsInt(object));
    }

    /// The same column with other cells.
    public TableColumn withCell(Cell other) {
        return new TableColumn(name, type, format, description, priority, other);
    }

    /// The same column, shown only with `-o wide`.
    public TableColumn wide() {
        return new TableColumn(name, type, format, description, 1, cell);
    }
}
