package io.leme.launcher.terminal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.common.cli.CommandLine;
import io.leme.common.cli.Printable;
import io.leme.launcher.terminal.api.ApiPath;
import io.leme.launcher.terminal.api.ClusterConnection;
import io.leme.launcher.terminal.api.RefusedRequest;
import io.leme.launcher.terminal.api.TerminalFailure;
import io.leme.launcher.terminal.text.Terminal;
import io.leme.machinery.meta.TextList;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;

/// `leme member` and `leme ca`. Results go to the output, and advice to the errors.
final class AdminCommand extends ApiCommand {
    private static final int MAX_WAITED_SECONDS = 90;

    AdminCommand(CommandLine line) {
        super(line);
    }

    @Override
    void run(Terminal terminal, ClusterConnection api) throws InterruptedException {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        switch (line.command().name()) {
            case "member invite" -> {
                body.put("ttlSeconds", line.period("--ttl").toSeconds());
                invite(terminal, post(api, "invitations", body));
            }
            case "member remove" -> {
                String name = line.operands().getFirst();
                var _ = post(api, "removals", body.put("name", name));
                terminal.out().line(Printable.of("Removed " + name + "."));
                terminal.note(
                        "Its disk has the cluster's keys: wipe it, or run 'leme ca replace'.");
            }
            case "ca replace" -> {
                awaitMachines(terminal, api, "ca/replace");
                terminal.out().line("The new CA is in use, and the old one is still trusted.");
                terminal.note("Give all clients new credentials, then run 'leme ca finish'.");
            }
            case "ca finish" -> {
                if (!line.isOn("--yes")) {
                    terminal.note(
                            "All credentials from before 'leme ca replace' will stop working.");
                    Confirmation.ask(terminal, "Use --yes.");
                }
                awaitMachines(terminal, api, "ca/finish");
                terminal.out().line("Only the current CA is trusted.");
            }
            default -> throw new IllegalStateException(line.command().name());
        }
    }

    /// The token is in no printed command, because histories and lists of processes would keep it.
    private void invite(Terminal terminal, ObjectNode invitation) {
        String token = invitation.path("token").asText();
        String name =
                line.optional("--token-file")
                        .orElse("leme-%08x.token".formatted(ThreadLocalRandom.current().nextInt()));
        String command =
                Printable.of(
                        "leme up --join "
                                + invitation.path("url").asText()
                                + " --token-file "
                                + name);
        if (name.equals("-")) {
            terminal.out().line(Printable.of(token));
            terminal.note("On the new machine, give this token to: " + command);
            return;
        }
        Path file = terminal.directory().resolve(name);
        try {
            Files.writeString(
                    Files.createFile(
                            file,
                            PosixFilePermissions.asFileAttribute(
                                    PosixFilePermissions.fromString("rw-------"))),
                    token + "\n");
        } catch (IOException _) {
            throw new TerminalFailure(
                    file + " exists, or can't be written",
                    "Name another --token-file, or - for the output.");
        }
        terminal.note(Printable.of("Move " + name + " to the new machine, and run there:"));
        terminal.out().line(command);
    }

    private static void awaitMachines(Terminal terminal, ClusterConnection api, String path)
            throws InterruptedException {
        String shown = "";
        for (int waited = 0; waited < MAX_WAITED_SECONDS; waited++) {
            JsonNode progress = post(api, path, JsonNodeFactory.instance.objectNode());
            String names = String.join(", ", TextList.of(progress.path("waitingFor")));
            if (names.isEmpty()) {
                return;
            }
            if (!names.equals(shown)) {
                terminal.note("waiting for " + names + " ...");
                shown = names;
            }
            Thread.sleep(Duration.ofSeconds(1));
        }
        throw new TerminalFailure(
                "the keys have not reached " + shown,
                "Start or remove the machines that are down, and repeat this command.");
    }

    static ObjectNode post(ClusterConnection api, String path, ObjectNode body) {
        return call(api, path, whole -> api.post(whole, body));
    }

    static ObjectNode call(
            ClusterConnection api, String path, Function<ApiPath, ObjectNode> request) {
        try {
            return request.apply(new ApiPath("/leme/cluster/" + path));
        } catch (RefusedRequest refused) {
            throw refused.code() == HttpURLConnection.HTTP_NOT_FOUND
                    ? new TerminalFailure(
                            api.server() + " is not a 'leme up' that has this command")
                    : refused;
        }
    }
}
