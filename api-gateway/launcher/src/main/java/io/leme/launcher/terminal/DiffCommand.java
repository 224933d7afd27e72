package io.leme.launcher.terminal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.launcher.terminal.api.ClusterConnection;
import io.leme.launcher.terminal.api.HistoryClient;
import io.leme.launcher.terminal.api.TerminalFailure;
import io.leme.launcher.terminal.text.Documents;
import io.leme.launcher.terminal.text.Output;
import io.leme.launcher.terminal.text.Style;
import io.leme.launcher.terminal.text.Terminal;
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
            "  leme diff deploy/web --from 14:05            one object, from then to now",
            "  leme diff configmaps --from 1h --to 30m      a type",
            "  leme diff -A --from 'yesterday 18:00'        everything"
        })
final class DiffCommand extends ApiCommand {
    private enum Format {
        TEXT,
        JSON
    }

    @Mixin private TargetOptions targets = new TargetOptions();

    @Option(
            names = {"--from", "--since"},
            paramLabel = "MOMENT",
            required = true,
            description = "The earlier moment.")
    private String from = "";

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
        ObjectNode request = JsonNodeFactory.instance.objectNode();
        request.put("apiVersion", HistoryClient.API_VERSION).put("kind", "Comparison");
        ObjectNode spec = request.putObject("spec");
        spec.put("from", TypedMoment.name("--from", from, terminal.clock()));
        spec.put("to", TypedMoment.name("--to", to, terminal.clock()));
        targets.fields(targets.atMostOne(api), api).forEach(spec::put);
        ObjectNode comparison =
                new HistoryClient(api, terminal)
                        .post(HistoryClient.GROUP.child("comparisons"), request);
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
            terminal.note("No differences.");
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
