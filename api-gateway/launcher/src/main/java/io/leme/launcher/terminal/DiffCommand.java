package io.leme.launcher.terminal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.common.cli.CommandLine;
import io.leme.launcher.terminal.api.ApiPath;
import io.leme.launcher.terminal.api.ClusterConnection;
import io.leme.launcher.terminal.api.HistoryClient;
import io.leme.launcher.terminal.api.RefusedRequest;
import io.leme.launcher.terminal.api.TerminalFailure;
import io.leme.launcher.terminal.text.Documents;
import io.leme.launcher.terminal.text.Output;
import io.leme.launcher.terminal.text.Style;
import io.leme.launcher.terminal.text.Terminal;
import java.net.HttpURLConnection;

/// `leme diff`: the net changes between two moments.
final class DiffCommand extends ApiCommand {
    private static final ApiPath COMPARISONS = HistoryClient.GROUP.child("comparisons");

    enum Format {
        TEXT,
        JSON
    }

    private final TargetOptions targets = TargetOptions.of(line);
    private final Format format = line.choice("--output", Format.class);
    private final boolean hasStart = line.isGiven("--since");

    DiffCommand(CommandLine line) {
        super(line);
        if (!line.text("--until").equals("now")) {
            line.need("--since", "--until");
        }
    }

    @Override
    void run(Terminal terminal, ClusterConnection api) {
        var history = new HistoryClient(api, terminal);
        ObjectNode request = JsonNodeFactory.instance.objectNode();
        request.put("apiVersion", HistoryClient.API_VERSION).put("kind", "Comparison");
        ObjectNode spec = request.putObject("spec");
        spec.put("from", TypedMoment.name(line, "--since", history));
        spec.put("to", TypedMoment.name(line, "--until", history));
        targets.fields(targets.atMostOne(api), api).forEach(spec::put);
        ObjectNode comparison = compare(request, history, terminal);
        JsonNode status = comparison.path("status");
        if (format == Format.JSON) {
            Documents.json(comparison, terminal.out());
        } else {
            print(status, terminal);
        }
        if (status.path("truncated").asBoolean()) {
            throw new TerminalFailure(
                    "the comparison is incomplete, because there are too many changes",
                    "Name a type, a namespace or an object, or choose closer moments.");
        }
        if (status.path("items").isEmpty() && status.path("heartbeats").asInt() == 0) {
            terminal.note(
                    !hasStart
                            ? "No differences in the last ten minutes; use --since to go back."
                            : "No differences.");
        }
    }

    /// Takes the oldest moment for an earlier one if the user has named none, or if the store did
    /// not exist then.
    private ObjectNode compare(ObjectNode request, HistoryClient history, Terminal terminal) {
        try {
            return history.post(COMPARISONS, request);
        } catch (RefusedRequest refused) {
            if (refused.code() != HttpURLConnection.HTTP_GONE) {
                throw refused;
            }
            ObjectNode oldest =
                    history.oldest()
                            .filter(each ->
                                    !hasStart
                                            || (each.path("revision").asLong() == 1
                                                    && each.has("time")))
                            .orElseThrow(() -> refused);
            terminal.note(history.beginning(oldest));
            request.withObjectProperty("spec").put("from", "oldest");
            return history.post(COMPARISONS, request);
        }
    }

    private void print(JsonNode status, Terminal terminal) {
        var printer = new ChangePrinter(terminal, targets.allNamespaces());
        Output out = terminal.out();
        for (JsonNode item : status.path("items")) {
            out.line(printer.subject(item));
            printer.differences(item);
        }
        int heartbeats = status.path("heartbeats").asInt();
        if (heartbeats > 0) {
            out.line(out.styled(Style.DIM, "Objects with heartbeats only: " + heartbeats));
        }
    }
}
