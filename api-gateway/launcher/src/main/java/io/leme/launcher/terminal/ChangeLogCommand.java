package io.leme.launcher.terminal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.common.cli.CommandLine;
import io.leme.launcher.terminal.api.ClusterConnection;
import io.leme.launcher.terminal.api.HistoryClient;
import io.leme.launcher.terminal.text.Documents;
import io.leme.launcher.terminal.text.Output;
import io.leme.launcher.terminal.text.Style;
import io.leme.launcher.terminal.text.Terminal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// `leme log`: the changes of objects, newest first.
final class ChangeLogCommand extends ApiCommand {
    static final Duration POLL_INTERVAL = Duration.ofMillis(250);
    static final String OLDER_CHANGES = "There are older changes: use --since or --limit.";

    private static final int DEFAULT_LIMIT = 100;

    /// The server lists the newest change first, so `--follow` holds changes to reverse them.
    private static final int MAX_REVERSED_CHANGES = 10_000;

    enum Format {
        TEXT,
        WIDE,
        JSON
    }

    private final TargetOptions targets = TargetOptions.of(line);
    private final Format format = line.choice("--output", Format.class);
    private final boolean withHeartbeats = line.isOn("--heartbeats");
    private final boolean withoutStatus = line.isOn("--no-status");
    private final int limit = limit(line);
    private long listed;
    private boolean hasMore;

    ChangeLogCommand(CommandLine line) {
        super(line);
        line.exclude("--follow", "--until");
    }

    @Override
    void run(Terminal terminal, ClusterConnection api) throws InterruptedException {
        var history = new HistoryClient(api, terminal);

        Optional<String> start =
                line.isGiven("--since")
                        ? Optional.of(TypedMoment.name(line, "--since", history))
                        : Optional.empty();
        Optional<ObjectTarget> target = targets.atMostOne(api);
        ChangeSelection query = ChangeSelection.of(targets.fields(target, api));
        if (line.isOn("--follow")) {
            follow(query, start.orElse("oldest"), history, terminal);
            return;
        }
        if (start.isPresent()) {
            query = query.with("since", start.get());
        }
        if (line.isGiven("--until")) {
            query = query.with("until", TypedMoment.name(line, "--until", history));
        }
        boolean found =
                format == Format.JSON
                        ? printJson(query, history, terminal)
                        : printText(query, history, terminal);
        if (hasMore) {
            terminal.note(OLDER_CHANGES);
            return;
        }
        if (!found) {
            terminal.note(
                    "No changes"
                            + target.map(each -> " of " + each)
                                    .orElse(
                                            targets.allNamespaces()
                                                    ? ""
                                                    : " in namespace " + targets.namespace(api))
                            + ".");
        }
        if (start.isPresent() || !found) {
            history.oldest()
                    .filter(oldest -> start.isEmpty() || isBefore(start.get(), oldest))
                    .ifPresent(oldest -> terminal.note(history.beginning(oldest)));
        }
    }

    private void follow(
            ChangeSelection objects, String start, HistoryClient history, Terminal terminal)
            throws InterruptedException {
        ChangeSelection query = withHeartbeats ? objects : objects.with("heartbeat", "false");
        String since = start;
        int count = limit > 0 ? Math.min(limit, MAX_REVERSED_CHANGES) : MAX_REVERSED_CHANGES;
        while (true) {
            String until = history.revision("now");
            if (!until.equals(since)) {
                printOldestFirst(
                        query.with("since", since).with("until", until), count, history, terminal);
            }
            since = until;
            count = MAX_REVERSED_CHANGES;
            Thread.sleep(POLL_INTERVAL);
        }
    }

    /// Prints the last `count` changes.
    private void printOldestFirst(
            ChangeSelection query, int count, HistoryClient history, Terminal terminal) {
        List<JsonNode> changes = new ArrayList<>();
        query.read(
                history,
                expected(),
                change -> isHidden(change) || (changes.add(change) && changes.size() <= count),
                () -> {});
        if (changes.size() > count) {
            terminal.note(
                    "Changes up to "
                            + changes.removeLast().at("/metadata/name").asText()
                            + " are omitted.");
        }
        var printer = new ChangePrinter(terminal, targets.allNamespaces());
        for (JsonNode change : changes.reversed()) {
            if (format == Format.JSON) {
                Documents.jsonLine(change, terminal.out());
            } else {
                print(change, printer);
            }
        }
        terminal.out().flush();
    }

    private void print(JsonNode change, ChangePrinter printer) {
        printer.heading(change, format == Format.WIDE);
        if (format == Format.WIDE) {
            printer.differences(change);
        } else {
            printer.shortDifferences(change);
        }
    }

    private boolean isHidden(JsonNode change) {
        return withoutStatus && ChangeSelection.isRoutine(change);
    }

    /// @return whether there was any change
    private boolean printText(ChangeSelection query, HistoryClient history, Terminal terminal) {
        var printer = new ChangePrinter(terminal, targets.allNamespaces());
        var heartbeats = new FoldedHeartbeats();
        Consumer<JsonNode> print = change -> print(change, printer);
        query.read(
                history,
                expected(),
                change -> (!withHeartbeats && heartbeats.fold(change)) || list(change, print),
                terminal.out()::flush);
        heartbeats.print(terminal.out());
        return listed > 0 || !heartbeats.isEmpty();
    }

    private boolean printJson(ChangeSelection query, HistoryClient history, Terminal terminal) {
        ObjectNode list = JsonNodeFactory.instance.objectNode();
        ArrayNode items =
                list.put("apiVersion", HistoryClient.API_VERSION)
                        .put("kind", "ChangeList")
                        .putArray("items");
        (withHeartbeats ? query : query.with("heartbeat", "false"))
                .read(history, expected(), change -> list(change, items::add), () -> {});
        Documents.json(list, terminal.out());
        return listed > 0;
    }

    /// @return false if the change is beyond the limit
    private boolean list(JsonNode change, Consumer<JsonNode> output) {
        if (isHidden(change)) {
            return true;
        }
        hasMore = limit > 0 && listed == limit;
        if (!hasMore) {
            listed++;
            output.accept(change);
        }
        return !hasMore;
    }

    /// 0 for all.
    static int limit(CommandLine line) {
        int standard = line.isGiven("--since") ? 0 : DEFAULT_LIMIT;
        return line.isGiven("--limit") ? line.count("--limit") : standard;
    }

    /// One more than is listed shows whether there are more. Smaller pages than the default would
    /// be too many where most changes are heartbeats.
    private int expected() {
        return limit > 0 && limit <= DEFAULT_LIMIT ? DEFAULT_LIMIT + 1 : 0;
    }

    /// Whether changes that were asked for may be missing. At revision 1 none has been dropped.
    private static boolean isBefore(String moment, ObjectNode oldest) {
        long revision = oldest.path("revision").asLong();
        if (revision <= 1 || moment.equals("now") || moment.equals("oldest")) {
            return false;
        }
        return moment.matches("\\d+")
                ? Long.parseLong(moment) < revision
                : oldest.hasNonNull("time")
                        && Instant.parse(moment)
                                .isBefore(Instant.parse(oldest.path("time").asText()));
    }

    /// Counts the heartbeats that are not shown, by resource.
    private static final class FoldedHeartbeats {
        private final Map<String, Long> counts = new TreeMap<>();

        /// @return whether the change is a heartbeat, and was counted
        boolean fold(JsonNode change) {
            if (!change.path("heartbeat").asBoolean()) {
                return false;
            }
            counts.merge(change.path("object").path("resource").asText(), 1L, Long::sum);
            return true;
        }

        boolean isEmpty() {
            return counts.isEmpty();
        }

        void print(Output out) {
            if (!counts.isEmpty()) {
                String summary =
                        counts.entrySet().stream()
                                .map(each -> each.getValue() + " of " + each.getKey())
                                .collect(Collectors.joining(", "));
                out.line(
                        out.styled(
                                Style.DIM,
                                "Heartbeats: " + summary + " (--heartbeats shows them)"));
            }
        }
    }
}
