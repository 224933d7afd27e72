package io.leme.launcher.terminal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.common.cli.CommandLine;
import io.leme.common.cli.Printable;
import io.leme.common.cli.UsageException;
import io.leme.launcher.flag.SavedFlags;
import io.leme.launcher.flag.UpConfigFile;
import io.leme.launcher.flag.UpSettings;
import io.leme.launcher.terminal.api.ClusterConnection;
import io.leme.launcher.terminal.api.TerminalFailure;
import io.leme.launcher.terminal.text.Documents;
import io.leme.launcher.terminal.text.Terminal;
import io.leme.machinery.meta.TextList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// `leme settings` and `leme encryption`.
final class SettingsCommand extends ApiCommand {
    private static final Duration POLL = Duration.ofMillis(500);
    private static final int MAX_POLLS_FOR_SETTINGS = 12;
    private static final int MAX_POLLS_FOR_KEYS = 120;

    SettingsCommand(CommandLine line) {
        super(line);
    }

    @Override
    void run(Terminal terminal, ClusterConnection api) throws InterruptedException {
        switch (line.command().name()) {
            case "settings show" -> show(terminal, api);
            case "encryption rotate" -> rotate(terminal, api);
            default -> change(terminal, api);
        }
    }

    private static void show(Terminal terminal, ClusterConnection api) {
        JsonNode overview = AdminCommand.post(api, "settings/show", object());
        ObjectNode file = object();
        overview.path("flags")
                .forEachEntry((flag, values) ->
                        file.set(flag.substring(2), values.size() == 1 ? values.get(0) : values));
        Documents.yaml(file, terminal.out());
        if (overview.path("id").asText().isEmpty()) {
            terminal.note(
                    "These are the flags of one machine; 'leme settings set' makes them the"
                            + " cluster's.");
        }
        overview.path("machines").forEach(each -> terminal.note(state(each, overview)));
    }

    private void change(Terminal terminal, ClusterConnection api) throws InterruptedException {
        JsonNode changed = AdminCommand.post(api, "settings", request(terminal)).path("changed");
        String verb = line.isOn("--dry-run") ? "Would change " : "Changed ";
        terminal.out()
                .line(
                        Printable.of(
                                changed.isEmpty()
                                        ? "No setting changes."
                                        : verb + joined(changed) + "."));
        if (line.isOn("--dry-run")) {
            return;
        }
        JsonNode overview = awaitMachines(api);
        overview.path("machines").forEach(each -> terminal.out().line(state(each, overview)));
        if (overview.findValuesAsText("refusal").stream().anyMatch(why -> !why.isEmpty())) {
            throw new TerminalFailure("not all machines can use these settings");
        }
    }

    private static JsonNode awaitMachines(ClusterConnection api) throws InterruptedException {
        for (int polls = 0; ; polls++) {
            JsonNode overview = AdminCommand.post(api, "settings/show", object());
            if (polls == MAX_POLLS_FOR_SETTINGS
                    || overview.findValues("seen").stream().allMatch(overview.path("id")::equals)) {
                return overview;
            }
            Thread.sleep(POLL);
        }
    }

    private static String state(JsonNode machine, JsonNode overview) {
        JsonNode settings = machine.path("settings");
        String state;
        if (!settings.path("seen").equals(overview.path("id"))) {
            state = "does not answer, and gets the settings before it serves again.";
        } else if (!settings.path("refusal").asText().isEmpty()) {
            state = "keeps its settings, because " + settings.path("refusal").asText();
        } else if (settings.path("pending").isEmpty()) {
            state = "is up to date.";
        } else {
            state = "needs a restart for " + joined(settings.path("pending")) + ".";
        }
        return Printable.of(machine.path("name").asText() + " " + state);
    }

    private ObjectNode request(Terminal terminal) {
        boolean replace = line.command().name().equals("settings apply");
        ObjectNode request = object().put("replace", replace).put("dryRun", line.isOn("--dry-run"));
        ObjectNode flags = request.putObject("flags");
        ObjectNode files = request.putObject("files");
        var unset = request.putArray("unset");
        if (line.command().name().equals("settings unset")) {
            List<String> words = line.operands().stream().map(name -> "--" + name + "=").toList();
            UpSettings.commandLine(words).check().given().forEach(unset::add);
            return request;
        }
        CommandLine given =
                replace
                        ? UpConfigFile.read(
                                terminal.directory().resolve(line.operands().getFirst()))
                        : UpSettings.commandLine(line.operands()).check();
        for (String flag : given.given()) {
            if (replace && !SavedFlags.isShared(flag)) {
                terminal.note(flag + " is left out, because it is a flag of one machine.");
            } else if (SavedFlags.unsets(given, flag)) {
                unset.add(flag);
            } else if (SavedFlags.namesFile(given.flag(flag))) {
                files.put(flag, read(flag, terminal.directory().resolve(given.text(flag))));
            } else {
                given.all(flag).forEach(flags.putArray(flag)::add);
            }
        }
        return request;
    }

    private static byte[] read(String flag, Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException _) {
            throw new UsageException(flag + ": " + file + " is not a file that can be read");
        }
    }

    private static void rotate(Terminal terminal, ClusterConnection api)
            throws InterruptedException {
        String shown = "";
        int waited = 0;
        for (boolean begin = true; ; begin = false) {
            JsonNode progress =
                    AdminCommand.post(api, "encryption/rotate", object().put("begin", begin));
            String names = joined(progress.path("waitingFor"));
            String step = progress.path("step").asText();
            if (names.isEmpty() && step.equals("DONE")) {
                break;
            }
            String doing =
                    step.equals("NEW_KEY_WRITES")
                            ? progress.path("rewritten") + " secrets are rewritten"
                            : "handing out the new key";
            String state = names.isEmpty() ? doing : "waiting for " + names;
            if (!state.equals(shown)) {
                terminal.note(Printable.of(state + " ..."));
                shown = state;
            }
            waited = names.isEmpty() ? 0 : waited + 1;
            if (waited > MAX_POLLS_FOR_KEYS) {
                throw new TerminalFailure(
                        "the keys have not reached " + names,
                        "Read the log there, or stop that machine, and repeat this command.");
            }
            Thread.sleep(names.isEmpty() ? Duration.ZERO : POLL);
        }
        terminal.out()
                .line("All secrets are encrypted with a new key, and no other key is in use.");
        terminal.note(
                "Take a backup now. Earlier versions of secrets are unreadable; if they were in"
                        + " clear, all history up to the last of them is dropped.");
    }

    private static String joined(JsonNode names) {
        return String.join(", ", TextList.of(names));
    }

    private static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }
}
