package io.leme.launcher.terminal;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.leme.common.cli.CommandLine;
import io.leme.launcher.terminal.api.ApiPath;
import io.leme.launcher.terminal.api.ClusterConnection;
import io.leme.launcher.terminal.api.RefusedRequest;
import io.leme.launcher.terminal.api.TerminalFailure;
import io.leme.launcher.terminal.text.Printable;
import io.leme.launcher.terminal.text.Terminal;
import java.net.HttpURLConnection;

/// `leme console`: a new link to the console.
final class ConsoleCommand extends ApiCommand {
    private static final ApiPath LINKS = new ApiPath("/console/links");

    ConsoleCommand(CommandLine line) {
        super(line);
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
        terminal.out().line(Printable.of(api.server() + "/console/#token=" + token));
    }
}
