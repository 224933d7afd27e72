package io.leme.launcher.terminal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.common.cli.CommandLine;
import io.leme.common.cli.Printable;
import io.leme.common.cli.UsageException;
import io.leme.launcher.terminal.api.ApiPath;
import io.leme.launcher.terminal.api.ClusterConnection;
import io.leme.launcher.terminal.api.HistoryClient;
import io.leme.launcher.terminal.api.RefusedRequest;
import io.leme.launcher.terminal.api.TerminalFailure;
import io.leme.launcher.terminal.text.Output;
import io.leme.launcher.terminal.text.Style;
import io.leme.launcher.terminal.text.Terminal;
import io.leme.machinery.codec.JsonEquality;
import io.leme.machinery.meta.TextList;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// `leme undo`: shows a plan, validates it in a server dry run, asks for confirmation and applies
/// it.
final class UndoCommand extends ApiCommand {
    /// An object whose status changes all the time may need several.
    private static final int MAX_ATTEMPTS = 10;

    private static final Set<String> SET_BY_SERVER =
            Set.of("managedFields", "generation", "resourceVersion");

    private static final String NO_OBJECT = "name an object, such as deploy/web, or a --change";

    private final TargetOptions targets = TargetOptions.of(line);
    private final boolean dryRun = line.isOn("--dry-run");
    private final boolean yes = line.isOn("--yes");
    private final boolean force = line.isOn("--force");

    UndoCommand(CommandLine line) {
        super(line);
        if (targets.words().isEmpty() && !line.isGiven("--change")) {
            throw new UsageException(NO_OBJECT);
        }
    }

    @Override
    void run(Terminal terminal, ClusterConnection api) {
        UndoSubject subject = subject(terminal, api);
        var printer = new ChangePrinter(terminal, line.isGiven("--change"));
        subject.change().ifPresent(each -> printer.heading(each, false));
        List<JsonNode> shown = List.of();
        List<JsonNode> approved = List.of();
        for (int attempt = 1; ; attempt++) {
            ObjectNode plan = subject.planner().get();
            List<JsonNode> effect = effect(plan);
            if (!effect.equals(shown)) {
                show(subject, plan, printer, terminal);
                shown = effect;
            }
            try {
                if (!effect.equals(approved)) {
                    tryOut(plan.path("request"), api, terminal);
                    if (dryRun) {
                        terminal.out().line(outcome(subject, plan) + " (server dry run)");
                        return;
                    }
                    approved = effect;
                    if (!yes) {
                        Confirmation.ask(terminal, "Use --yes or --dry-run.");
                        // No precondition covers the other objects that the plan has checked.
                        continue;
                    }
                }
                finish(subject, plan, send(plan.path("request"), false, api), api, terminal);
                return;
            } catch (RefusedRequest refused) {
                if (refused.code() != HttpURLConnection.HTTP_CONFLICT || attempt >= MAX_ATTEMPTS) {
                    throw failure(refused);
                }
            }
        }
    }

    /// Does what follows the request, and fails unless the whole plan has been carried out.
    private static void finish(
            UndoSubject subject,
            ObjectNode plan,
            JsonNode result,
            ClusterConnection api,
            Terminal terminal) {
        terminal.out().line(outcome(subject, plan));
        if (plan.has("restoreKeys")) {
            restoreKeys(new ApiPath(plan.path("restoreKeys").asText()), subject, api, terminal);
        }
        String altered = altered(plan.path("request"), result);
        if (!altered.isEmpty()) {
            throw new TerminalFailure(
                    "the undo is incomplete, because the server has not stored these fields as"
                            + " planned: "
                            + altered);
        }
    }

    private static void restoreKeys(
            ApiPath path, UndoSubject subject, ClusterConnection api, Terminal terminal) {
        long restored = 0;
        long kept = 0;
        String token = "";
        try {
            do {
                ObjectNode page =
                        api.post(
                                path.with("continue", token),
                                JsonNodeFactory.instance.objectNode());
                restored += page.path("restored").asLong();
                kept += page.path("kept").asLong();
                token = page.path("continue").asText("");
            } while (!token.isEmpty());
        } catch (TerminalFailure failure) {
            throw new TerminalFailure(
                    "the undo is incomplete, because not all keys have come back: "
                            + failure.getMessage(),
                    "To go on: leme undo %s %s --force".formatted(subject.name(), subject.flag()));
        }
        terminal.out().line("keys: %d restored, %d existed already".formatted(restored, kept));
    }

    /// Has the server try the request, and warns of the fields that it would store otherwise.
    private static void tryOut(JsonNode request, ClusterConnection api, Terminal terminal) {
        JsonNode result;
        try {
            result = send(request, true, api);
        } catch (RefusedRequest refused) {
            throw refused.code() == HttpURLConnection.HTTP_CONFLICT ? refused : refusal(refused);
        }
        String altered = altered(request, result);
        if (!altered.isEmpty()) {
            terminal.note("Warning: the server does not store these fields as planned: " + altered);
        }
    }

    private static String altered(JsonNode request, JsonNode result) {
        return request.path("method").asText().equals("DELETE")
                ? ""
                : String.join(", ", altered("", request.path("body"), result).toList());
    }

    /// A list counts as one field, and the server may add to it.
    private static Stream<String> altered(String path, JsonNode sent, JsonNode stored) {
        if (sent.isObject()) {
            return sent.propertyStream()
                    .filter(each -> !SET_BY_SERVER.contains(each.getKey()))
                    .flatMap(each ->
                            altered(
                                    (path.isEmpty() ? "" : path + ".") + each.getKey(),
                                    each.getValue(),
                                    stored.path(each.getKey())));
        }
        boolean kept =
                sent.isArray()
                        ? sent.valueStream()
                                .allMatch(each ->
                                        stored.valueStream()
                                                .anyMatch(other ->
                                                        altered(path, each, other)
                                                                .findAny()
                                                                .isEmpty()))
                        : JsonEquality.same(sent, stored)
                                || (sent.isNull() && stored.isMissingNode());
        return kept ? Stream.empty() : Stream.of(path);
    }

    private static TerminalFailure refusal(RefusedRequest refused) {
        return new TerminalFailure(
                "the server refuses the undo: " + refused.getMessage(), refused.advice());
    }

    private static TerminalFailure failure(RefusedRequest refused) {
        return refused.code() >= HttpURLConnection.HTTP_INTERNAL_ERROR
                ? new TerminalFailure(
                        "the server has failed: " + refused.getMessage(),
                        "See with 'leme log' whether the undo took effect, before you repeat it.")
                : refusal(refused);
    }

    private UndoSubject subject(Terminal terminal, ClusterConnection api) {
        var history = new HistoryClient(api, terminal);
        Optional<ObjectTarget> target = targets.atMostOne(api);
        if (line.isGiven("--change")) {
            return UndoSubject.namedChange(line.text("--change"), target, history);
        }
        ObjectTarget object =
                target.filter(each -> !each.name().isEmpty())
                        .orElseThrow(() -> new UsageException(NO_OBJECT));
        return !line.isGiven("--at")
                ? UndoSubject.lastChange(object, history)
                : UndoSubject.since(
                        TypedMoment.name(line, "--at", history), object, history, api, terminal);
    }

    /// What the user agrees to. While only the object's version moves, there is no second question.
    private static List<JsonNode> effect(ObjectNode plan) {
        JsonNode request = plan.path("request");
        JsonNode body = request.path("body").deepCopy();
        for (String guard : List.of("metadata", "preconditions")) {
            if (body.path(guard) instanceof ObjectNode preconditions) {
                preconditions.remove("resourceVersion");
            }
        }
        return List.of(
                request.path("method"),
                body,
                plan.path("differences"),
                plan.path("conflicts"),
                plan.path("warnings"));
    }

    /// @throws TerminalFailure if the plan is not to be carried out
    private void show(
            UndoSubject subject, ObjectNode plan, ChangePrinter printer, Terminal terminal) {
        List<String> warnings = TextList.of(plan.path("warnings"));
        if (!plan.has("request")) {
            throw new TerminalFailure("nothing to undo: " + String.join("; ", warnings));
        }
        Output out = terminal.out();
        String name = out.styled(Style.BOLD, subject.name());
        out.line(
                switch (plan.path("request").path("method").asText()) {
                    case "POST" -> "The undo creates " + name + " again.";
                    case "DELETE" ->
                            "The undo deletes " + name + ", and with it the objects that it owns.";
                    default -> "The undo changes " + name + ":";
                });
        printer.differences(plan);
        if (!plan.path("conflicts").isEmpty()) {
            out.line("These fields have changed again since:");
            plan.path("conflicts").forEach(each -> printer.difference(each, Integer.MAX_VALUE));
        }
        warnings.forEach(each -> terminal.note("Warning: " + each));
        out.flush();
        if (!plan.path("conflicts").isEmpty() && !force) {
            throw new TerminalFailure(
                    "nothing was written, because later changes would be lost",
                    "Use --force to overwrite them.");
        }
        if (plan.path("risky").asBoolean() && !force) {
            throw new TerminalFailure(
                    "nothing was written, because the undo may do harm that can't be undone",
                    "Read the warnings, and use --force to go ahead.");
        }
    }

    private static JsonNode send(JsonNode request, boolean trial, ClusterConnection api) {
        String method = request.path("method").asText();
        JsonNode body = request.path("body").deepCopy();
        // A delete that has a body takes its options from there, and ignores the query.
        if (trial && method.equals("DELETE") && body instanceof ObjectNode options) {
            options.putArray("dryRun").add("All");
        }
        ApiPath path =
                new ApiPath(request.path("path").asText()).with("dryRun", trial ? "All" : "");
        return api.send(method, path, request.path("contentType").asText(), body);
    }

    private static String outcome(UndoSubject subject, ObjectNode plan) {
        return Printable.of(subject.name())
                + switch (plan.path("request").path("method").asText()) {
                    case "POST" -> " created";
                    case "DELETE" -> " deleted";
                    default -> " reverted";
                };
    }
}
