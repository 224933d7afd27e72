package io.leme.launcher.terminal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.common.cli.CommandLine;
import io.leme.common.cli.Printable;
import io.leme.launcher.terminal.api.ClusterConnection;
import io.leme.launcher.terminal.api.TerminalFailure;
import io.leme.launcher.terminal.text.AlignedTable;
import io.leme.launcher.terminal.text.Documents;
import io.leme.launcher.terminal.text.Terminal;
import io.leme.machinery.meta.TextList;
import java.util.List;
import java.util.Locale;

/// `leme kubeconfig`: issues, lists or revokes the certificates of users.
final class KubeconfigCommand extends ApiCommand {
    private static final List<String> COLUMNS =
            List.of("serial", "user", "groups", "issued", "expires", "state");

    KubeconfigCommand(CommandLine line) {
        super(line);
        line.exclude("--list", "--revoke", "--group", "--ttl", "--server");
        line.exclude("--revoke", "--group", "--ttl", "--server");
        line.need("--list", "--output");
        line.need("--revoke", "--unlisted", "--certificates-only");
        if (line.operands().isEmpty() != (line.isOn("--list") || line.isGiven("--revoke"))) {
            line.problem("give one of USER, --list and --revoke");
        }
        if (line.all("--revoke").size() > 1) {
            line.problem("give --revoke only once");
        }
    }

    @Override
    void run(Terminal terminal, ClusterConnection api) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        if (line.isOn("--list")) {
            list(terminal, AdminCommand.call(api, "certificates", api::get));
        } else if (line.isGiven("--revoke")) {
            body.put("target", line.text("--revoke")).put("unlisted", line.isOn("--unlisted"));
            report(terminal, AdminCommand.post(api, "revocations", body));
        } else {
            body.put("ttlSeconds", line.period("--ttl").toSeconds())
                    .put("name", line.operands().getFirst())
                    .put("server", line.text("--server"));
            line.all("--group").forEach(body.putArray("groups")::add);
            AdminCommand.post(api, "kubeconfigs", body)
                    .path("kubeconfig")
                    .asText()
                    .lines()
                    .forEach(each -> terminal.out().line(Printable.of(each)));
        }
    }

    private void list(Terminal terminal, ObjectNode listing) {
        if (line.text("--output").equals("json")) {
            Documents.json(listing, terminal.out());
            return;
        }
        var table = new AlignedTable();
        table.add(COLUMNS.stream().map(name -> name.toUpperCase(Locale.ROOT)).toList());
        for (JsonNode each : listing.path("certificates")) {
            table.add(
                    COLUMNS.stream()
                            .map(name -> text(each.path(name)))
                            .map(cell -> cell.isEmpty() ? "<none>" : cell)
                            .toList());
        }
        table.print(terminal.out());
    }

    private void report(Terminal terminal, ObjectNode revoked) {
        revoked.path("serials")
                .forEach(each ->
                        terminal.out().line(Printable.of("Revoked " + each.asText() + ".")));
        String user = text(revoked.path("user"));
        if (!user.isEmpty()) {
            terminal.out().line(Printable.of("Revoked any unlisted certificate of " + user + "."));
        }
        String unreachable = text(revoked.path("unreachable"));
        if (!unreachable.isEmpty()) {
            terminal.note(
                    "warning: not confirmed by "
                            + unreachable
                            + ", where no gateway answers. It holds there before the next"
                            + " request, unless that machine has an earlier release.");
        }
        String running = text(revoked.path("running"));
        if (!running.isEmpty()) {
            throw new TerminalFailure(
                    "the revocation is stored, but not confirmed by "
                            + running
                            + ", where a gateway runs",
                    "An earlier release may not enforce it. Upgrade or stop that machine, or"
                            + " see 'leme status'; then repeat this command.");
        }
        List<String> otherAccess = TextList.of(revoked.path("otherAccess"));
        if (!otherAccess.isEmpty() && !line.isOn("--certificates-only")) {
            throw new TerminalFailure(
                    "only certificates are revoked, and %s may still get in by %s"
                            .formatted(user, String.join(" or ", otherAccess)),
                    "End that access there. With --certificates-only, it is no failure.");
        }
    }

    private static String text(JsonNode value) {
        return value.isArray() ? String.join(",", TextList.of(value)) : value.asText();
    }
}
