package io.leme.launcher.terminal;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.leme.common.cli.CommandLine;
import io.leme.common.cli.Printable;
import io.leme.launcher.terminal.api.ApiPath;
import io.leme.launcher.terminal.api.ClusterConnection;
import io.leme.launcher.terminal.api.RefusedRequest;
import io.leme.launcher.terminal.api.TerminalFailure;
import io.leme.launcher.terminal.console.StoreConsole;
import io.leme.launcher.terminal.text.Terminal;
import io.leme.launcher.terminal.top.EndpointOptions;
import java.net.HttpURLConnection;
import java.util.List;

/// `leme console`: a new link to the console of a gateway, or the console of a store.
final class ConsoleCommand extends ApiCommand {
    private static final ApiPath LINKS = new ApiPath("/console/links");
    private static final int MAX_PORT = 65_535;

    ConsoleCommand(CommandLine line) {
        super(line);
    }

    /// `ETCDCTL_ENDPOINTS` alone selects no store, because a script that expects a link would hang.
    @Override
    void connectAndRun(Terminal terminal) throws InterruptedException {
        var endpoints = new EndpointOptions(line);
        if ((endpoints.isGiven() || line.isGiven("--console-port"))
                && endpoints.selectsStore(terminal, List.of(), List.of("--console-port"))) {
            line.exclude("--data-dir", "--console-port");
            StoreConsole.run(line, line.number("--console-port", 0, MAX_PORT), terminal);
        } else {
            super.connectAndRun(terminal);
        }
    }

    @Override
    void run(Terminal terminal, ClusterConnection api) {
        String token;
        try {
            token = api.post(LINKS, JsonNodeFactory.instance.objectNode()).path("token").asText();
        } catch (RefusedRequest refused) {
            throw refused.code() == HttpURLConnection.HTTP_NOT_FOUND
                    ? new TerminalFailure(
                            api.server() + " serves no console",
                            "Start the gateway with --console.")
                    : refused;
        }
        // The page opens this namespace for a user who may not list the objects of all.
        String namespace = api.namespace().equals("default") ? "" : api.namespace();
        ApiPath page = new ApiPath("/console/").with("namespace", namespace);
        terminal.out().line(Printable.of(api.server() + page.text() + "#token=" + token));
    }
}
