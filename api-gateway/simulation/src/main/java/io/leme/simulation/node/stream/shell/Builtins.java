package io.leme.simulation.node.stream.shell;

import io.leme.common.syntax.GoDuration;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// The commands of a simulated container by name, and those of them that use no files.
final class Builtins {
    private static final Pattern SLEEP_TIME = Pattern.compile("[0-9]+(\\.[0-9]+)?");
    private static final Duration FOREVER = Duration.ofDays(365_000);
    private static final DateTimeFormatter DATE =
            DateTimeFormatter.ofPattern("EEE MMM ppd HH:mm:ss 'UTC' uuuu", Locale.US)
                    .withZone(ZoneOffset.UTC);

    /// A command, which returns its exit code.
    @FunctionalInterface
    interface Builtin {
        int run(Invocation call) throws IOException, InterruptedException;
    }

    private Builtins() {}

    static Optional<Builtin> find(String name) {
        return Optional.ofNullable(
                switch (name) {
                    case "true", ":", "clear" -> _ -> 0;
                    case "false" -> _ -> 1;
                    case "echo" -> Builtins::echo;
                    case "printenv" -> Builtins::printenv;
                    case "env" ->
                            call ->
                                    call.operands().isEmpty()
                                            ? printenv(call)
                                            : call.shell().runArguments(call);
                    case "exec" -> Builtins::exec;
                    case "command" ->
                            call ->
                                    call.arguments().indexOf("-v") == 0
                                            ? which(call)
                                            : call.shell().runArguments(call);
                    case "which" -> Builtins::which;
                    case "export" -> Builtins::export;
                    case "set" -> Builtins::set;
                    case "exit" -> Builtins::exit;
                    case "sleep" -> Builtins::sleep;
                    case "date" -> Builtins::date;
                    case "hostname" -> call -> call.printLine(call.shell().machine().hostname());
                    case "whoami" -> call -> call.printLine("root");
                    case "pwd" -> call -> call.printLine(call.shell().path("."));
                    case "cd" -> FileCommands::cd;
                    case "cat" -> FileCommands::cat;
                    case "ls" -> FileCommands::ls;
                    case "mkdir" -> FileCommands::mkdir;
                    case "rm" -> FileCommands::rm;
                    case "touch" -> FileCommands::touch;
                    case "test", "[" -> FileCommands::test;
                    case "tail" -> FileCommands::tail;
                    case "wc" -> FileCommands::wc;
                    case "tar" -> TarCommand::run;
                    default -> null;
                });
    }

    private static int echo(Invocation call) throws IOException {
        List<String> words = call.arguments();
        if (words.isEmpty() || !words.getFirst().equals("-n")) {
            return call.printLine(String.join(" ", words));
        }
        call.stdio().print(String.join(" ", words.subList(1, words.size())));
        return 0;
    }

    private static int exec(Invocation call) throws IOException, InterruptedException {
        if (call.arguments().isEmpty()) {
            throw CommandFailure.unsupported("redirecting the shell");
        }
        return call.shell().exit(call.shell().runArguments(call));
    }

    /// Whether a name or a path is that of a command.
    static boolean exists(String program) {
        return SimulatedShell.isShell(program)
                || find(SimulatedShell.baseName(program)).isPresent();
    }

    private static int which(Invocation call) throws IOException {
        String program = call.operandsOr("").getFirst();
        return exists(program) ? call.printLine("/bin/" + SimulatedShell.baseName(program)) : 1;
    }

    private static int printenv(Invocation call) throws IOException {
        Map<String, String> variables = call.shell().variables();
        if (call.operands().isEmpty()) {
            for (Map.Entry<String, String> each : variables.entrySet()) {
                call.stdio().print(each.getKey() + "=" + each.getValue() + "\n");
            }
        }
        for (String name : call.operands()) {
            if (variables.containsKey(name)) {
                call.stdio().print(variables.get(name) + "\n");
            }
        }
        return variables.keySet().containsAll(call.operands()) ? 0 : 1;
    }

    private static int export(Invocation call) {
        call.operands().forEach(call.shell()::assign);
        return 0;
    }

    private static int set(Invocation call) {
        if (call.has('e')) {
            call.shell().exitOnError();
        }
        return 0;
    }

    private static int exit(Invocation call) {
        String code = call.operandsOr(Integer.toString(call.shell().lastExitCode())).getFirst();
        return call.shell().exit((int) (number(code) & 0xFF));
    }

    /// @throws CommandFailure if the text is not a whole number
    static long number(String text) {
        if (!text.matches("[0-9]{1,18}")) {
            throw new CommandFailure("invalid number '" + text + "'", 2);
        }
        return Long.parseLong(text);
    }

    private static int sleep(Invocation call) throws InterruptedException {
        String text = call.operandsOr("").getFirst();
        Optional<Duration> time =
                text.equals("infinity")
                        ? Optional.of(FOREVER)
                        : GoDuration.parse(SLEEP_TIME.matcher(text).matches() ? text + "s" : text);
        call.shell()
                .machine()
                .clock()
                .sleep(time.orElseThrow(() -> new CommandFailure("invalid number '" + text + "'")));
        return call.shell().afterSleep();
    }

    private static int date(Invocation call) throws IOException {
        Instant now = call.shell().machine().clock().now();
        return switch (call.operandsOr("").getFirst()) {
            case "" -> call.printLine(DATE.format(now));
            case "+%s" -> call.printLine(Long.toString(now.getEpochSecond()));
            default -> throw CommandFailure.unsupported("this format");
        };
    }
}
