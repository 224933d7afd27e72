package io.leme.launcher.terminal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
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
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `leme diff`: the net changes between two moments.
@Command(
        description = "Shows how objects differ between two moments, or between one and now.",
        footer = {
            "",
            TypedMoment.HELP,
            "",
            "Examples:",
            "  leme diff                                    the last ten minutes",
            "  leme diff deploy/web --from 14:05            one object, from then to now",
            "  leme diff configmaps --from 1h --to 30m      a type",
            "  leme diff -A --from 'yesterday 18:00'        everything"
        })
final class DiffCommand extends ApiCommand {
    private static final ApiPath COMPARISONS = HistoryClient.GROUP.child("comparisons");

    private enum Format {
        TEXT,
        JSON
    }

    @Mixin private TargetOptions targets = new TargetOptions();

    @Option(
            names = {"--from", "--since"},
            paramLabel = "MOMENT",
            description = "The earlier moment. Default: 10m.")
    private @Nullable String from;

    @Option(
            names = {"--to", "--until"},
            paramLabel = "MOMENT",
            description = "The later one. Default: now.")
    private String to = "now";

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description = "json.")
    private Format format = Format.TEXT;

    @Override
    void run(Terminal terminal, ClusterConnection api) {
        var history = new HistoryClient(api, terminal);
        if (from == null && !to.equals("now")) {
            throw usageError("--to needs --from");
        }
        ObjectNode request = JsonNodeFactory.instance.objectNode();
        request.put("apiVersion", HistoryClient.API_VERSION).put("kind", "Comparison");
        ObjectNode spec = request.putObject("spec");
        spec.put("from", TypedMoment.name("--from", from == null ? "10m" : from, history));
        spec.put("to", TypedMoment.name("--to", to, history));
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
                    from == null
                            ? "No differences in the last ten minutes; --from names another moment."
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
                                    from == null
                                            || (each.path("revision").asLong() == 1
                                                    && each.has("time")))
                            .orElseThrow(() -> refused);
            terminal.note(history.beginning(oldest));
            request.withObjectProperty("spec").put("from", "oldest");
            return history.post(COMPARISONS, request);
        }
    }

    private void print(JsonNode status, Terminal terminal) {
        var printer = new ChangePrinter(terminal, targets.isAllNamespaces());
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
