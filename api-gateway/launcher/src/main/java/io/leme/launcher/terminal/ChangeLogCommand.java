package io.leme.launcher.terminal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.launcher.terminal.api.ClusterConnection;
import io.leme.launcher.terminal.api.HistoryClient;
import io.leme.launcher.terminal.text.Documents;
import io.leme.launcher.terminal.text.Terminal;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `leme log`: the changes of objects, newest first.
@Command(
        description =
                "Lists who changed objects when, newest first; also objects that were deleted.",
        footer = {
            "",
            TypedMoment.HELP,
            "",
            "Examples:",
            "  leme log deploy/web             the changes of one object",
            "  leme log deploy --no-status     those of a type, without status and bookkeeping",
            "  leme log -A --since 10m         all that happened in the last ten minutes",
            "  leme log --since 14:00 --until 14:05 -o json"
        })
final class ChangeLogCommand extends ApiCommand {
    private static final int DEFAULT_LIMIT = 100;

    private enum Format {
        TEXT,
        WIDE,
        JSON
    }

    @Mixin private TargetOptions targets = new TargetOptions();

    @Option(names = "--since", paramLabel = "MOMENT", description = "Only the changes after it.")
    private @Nullable String since;

    @Option(names = "--until", paramLabel = "MOMENT", description = "Only the changes up to it.")
    private @Nullable String until;

    @Option(
            names = "--limit",
            paramLabel = "N",
            description =
                    "At most so many; 0 for all. Default: "
                            + DEFAULT_LIMIT
                            + ", or all with --since.")
    private @Nullable Integer limit;

    @Option(names = "--heartbeats", description = "List heartbeats instead of counting them.")
    private boolean withHeartbeats;

    @Option(
            names = "--no-status",
            description =
                    "Leave out the changes that have only status or a controller's bookkeeping.")
    private boolean withoutStatus;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description = "wide (more of each difference, and audit IDs) or json.")
    private Format format = Format.TEXT;

    private long listed;
    private boolean hasMore;

    @Override
    void run(Terminal terminal, ClusterConnection api) {
        var history = new HistoryClient(api, terminal);
        if (limit != null && limit < 0) {
            throw usageError("--limit must not be negative");
        }
        Optional<String> start =
                Optional.ofNullable(since).map(each -> TypedMoment.name("--since", each, history));
        Optional<ObjectTarget> target = targets.atMostOne(api);
        ChangeSelection query = ChangeSelection.of(targets.fields(target, api));
        if (start.isPresent()) {
            query = query.with("since", start.get());
        }
        if (until != null) {
            query = query.with("until", TypedMoment.name("--until", until, history));
        }
        boolean found =
                format == Format.JSON
                        ? printJson(query, history, terminal)
                        : printText(query, history, terminal);
        if (hasMore) {
            terminal.note("There are older changes: use --since or --limit.");
            return;
        }
        if (!found) {
            terminal.note(
                    "No changes"
                            + target.map(each -> " of " + each)
                                    .orElse(
                                            targets.isAllNamespaces()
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

    /// @return whether there was any change
    private boolean printText(ChangeSelection query, HistoryClient history, Terminal terminal) {
        var printer = new ChangePrinter(terminal, targets.isAllNamespaces());
        var heartbeats = new FoldedHeartbeats();
        Consumer<JsonNode> print =
                change -> {
                    printer.heading(change, format == Format.WIDE);
                    if (format == Format.WIDE) {
                        printer.differences(change);
                    } else {
                        printer.shortDifferences(change);
                    }
                };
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
        if (withoutStatus && ChangeSelection.isRoutine(change)) {
            return true;
        }
        hasMore = most() > 0 && listed == most();
        if (!hasMore) {
            listed++;
            output.accept(change);
        }
        return !hasMore;
    }

    /// 0 for all.
    private int most() {
        return Objects.requireNonNullElse(limit, since == null ? DEFAULT_LIMIT : 0);
    }

    /// One more than is listed shows whether there are more. Smaller pages than the default would
    /// be too many where most changes are heartbeats.
    private int expected() {
        return most() > 0 && most() <= DEFAULT_LIMIT ? DEFAULT_LIMIT + 1 : 0;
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
}
