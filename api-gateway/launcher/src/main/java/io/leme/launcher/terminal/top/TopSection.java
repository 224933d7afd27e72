package io.leme.launcher.terminal.top;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A heading with its totals, and the rows below it, the heaviest first.
///
/// @param total empty if the user may not see it
record TopSection(String title, Optional<Figures> total, List<Row> rows) {
    private static final List<String> KINDS = List.of("writes", "reads", "watches");

    /// @param cells the text of the columns
    /// @param weight by which rows are sorted
    record Figures(String cells, double weight) {}

    /// @param names the parts of the name; the last ones are dropped where they don't fit
    record Row(Figures figures, List<String> names) {}

    /// Joins the writes, reads and watches of each prefix or client.
    ///
    /// @param rankings the object that has them
    /// @param list `prefixes` or `clients`
    static TopSection traffic(String title, JsonNode rankings, String list, boolean byBytes) {
        Map<List<String>, Map<String, JsonNode>> joined = new LinkedHashMap<>();
        Map<String, JsonNode> totals = new HashMap<>();
        for (String kind : KINDS) {
            for (JsonNode row : rankings.path(kind).path(list)) {
                joined.computeIfAbsent(identity(row), _ -> new HashMap<>()).put(kind, row);
            }
            Optional.ofNullable(rankings.path(kind).get("total"))
                    .ifPresent(all -> totals.put(kind, all));
        }
        List<Row> rows = new ArrayList<>();
        joined.forEach(
                (identity, rates) -> rows.add(new Row(rates(rates, byBytes), names(identity))));
        rows.sort(Comparator.comparingDouble(row -> -row.figures().weight()));
        boolean hasTotal = !totals.isEmpty() && list.equals("prefixes");
        return new TopSection(
                title, hasTotal ? Optional.of(rates(totals, byBytes)) : Optional.empty(), rows);
    }

    /// The clients whose calls have waited for their share of a member.
    static TopSection heldBack(JsonNode ranking) {
        return new TopSection(
                "HELD BACK BY THE STORE",
                Optional.empty(),
                ranking.path("clients")
                        .valueStream()
                        .map(row -> new Row(calls(row), names(identity(row))))
                        .toList());
    }

    private static Figures calls(JsonNode row) {
        double count = row.path("perSecond").asDouble();
        return new Figures("%30s calls/s ".formatted(TopCells.figure(count, false)), count);
    }

    private static List<String> identity(JsonNode row) {
        if (row.has("prefix")) {
            String prefix = row.path("prefix").asText();
            return List.of(prefix.isEmpty() ? "(all keys)" : prefix);
        }
        return List.of(
                row.path("user").asText(),
                row.path("client").asText(),
                row.path("address").asText(),
                row.has("via") ? "via " + row.path("via").asText() : "");
    }

    private static List<String> names(List<String> identity) {
        List<String> known = identity.stream().filter(part -> !part.isEmpty()).toList();
        return known.isEmpty() ? List.of("(unknown)") : known;
    }

    private static Figures rates(Map<String, JsonNode> byKind, boolean byBytes) {
        var cells = new StringBuilder();
        double weight = 0;
        for (String kind : KINDS) {
            JsonNode rate = byKind.getOrDefault(kind, MissingNode.getInstance());
            double count = rate.path("perSecond").asDouble();
            double bytes = rate.path("bytesPerSecond").asDouble();
            cells.append(
                    "%7s%5s "
                            .formatted(
                                    TopCells.figure(count, false), TopCells.figure(bytes, true)));
            weight += byBytes ? bytes : count;
        }
        return new Figures(cells.toString(), weight);
    }

    static TopSection space(String title, JsonNode space) {
        return new TopSection(
                title,
                Optional.ofNullable(space.get("total")).map(TopSection::size),
                space.path("prefixes")
                        .valueStream()
                        .map(row -> new Row(size(row), identity(row)))
                        .toList());
    }

    /// The bytes of the objects of each namespace, which the server has sorted.
    static TopSection namespaces(JsonNode rows) {
        return new TopSection(
                "LARGEST NAMESPACES",
                Optional.empty(),
                rows.valueStream()
                        .map(row ->
                                new Row(
                                        new Figures(
                                                "%26sB of objects "
                                                        .formatted(
                                                                TopCells.figure(
                                                                        row.path("bytes")
                                                                                .asDouble(),
                                                                        true)),
                                                0),
                                        List.of(row.path("name").asText())))
                        .toList());
    }

    /// The server has sorted these rows.
    private static Figures size(JsonNode row) {
        return new Figures(
                Stream.of("keys", "bytes", "historyBytes")
                        .map(field ->
                                "%12s "
                                        .formatted(
                                                TopCells.figure(row.path(field).asDouble(), true)))
                        .collect(Collectors.joining()),
                0);
    }
}
