package io.leme.simulation.node.pod;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.meta.TextList;
import io.leme.simulation.node.stream.shell.ShellStatement;
import io.leme.simulation.node.stream.shell.SimulatedShell;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// How long the command of a container runs and how it ends, as far as that is obvious: `sleep`,
/// `exit`, `true`, `false` and endless loops, alone or in a row in a shell script. Any other
/// program runs for ever in a long-running container, and succeeds at once in other containers.
record CommandOutcome(Duration runFor, int exitCode) {
    private static final CommandOutcome ENDLESS = new CommandOutcome(Delays.ENDLESS, 0);

    /// Commands that take no time and say nothing about how a script ends.
    private static final Set<String> NEUTRAL =
            Set.of("echo", "printf", "date", "touch", "mkdir", "rm", "cd", "export", "trap", "set");

    private static final Pattern SLEEP = Pattern.compile("([0-9]{1,9}(?:\\.[0-9]{1,9})?)([smhd]?)");

    /// The usual image for a container that does nothing until it is stopped.
    private static final Pattern PAUSE_IMAGE = Pattern.compile("(?:[^@]*/)?pause(?:[:@][^/]*)?");

    static CommandOutcome of(ContainerSpec container) {
        List<String> words = new ArrayList<>(TextList.of(container.json().path("command")));
        if (words.isEmpty() && PAUSE_IMAGE.matcher(container.image()).matches()) {
            return ENDLESS;
        }
        words.addAll(TextList.of(container.json().path("args")));
        return container.json().path("stdin").asBoolean() && ShellStatement.readsInput(words)
                ? ENDLESS
                : read(statements(words), container.isLongRunning());
    }

    static CommandOutcome ofHook(JsonNode command) {
        return read(statements(TextList.of(command)), false);
    }

    private static List<ShellStatement> statements(List<String> words) {
        if (words.isEmpty()) {
            return List.of();
        }
        if (ShellStatement.SHELLS.contains(SimulatedShell.baseName(words.getFirst()))) {
            for (int i = 1; i < words.size() - 1; i++) {
                if (words.get(i).matches("-[a-z]*c[a-z]*")) {
                    boolean strict =
                            words.subList(1, i + 1).stream().anyMatch(ShellStatement::isErrexit);
                    boolean dashes = words.get(i + 1).equals("--") && i + 2 < words.size();
                    return ShellStatement.parse(words.get(dashes ? i + 2 : i + 1), strict);
                }
            }
        }
        return List.of(new ShellStatement(words, true));
    }

    private static CommandOutcome read(List<ShellStatement> script, boolean longRunning) {
        Duration elapsed = Duration.ZERO;
        boolean ends = !longRunning;
        for (ShellStatement statement : script) {
            String program = statement.program();
            Optional<Duration> wait = waitOf(statement);
            Optional<Integer> exit = exitOf(statement);
            if (exit.isPresent()) {
                return new CommandOutcome(elapsed, exit.get());
            } else if (wait.isPresent()) {
                elapsed = elapsed.plus(wait.get());
                ends = true;
            } else if (!NEUTRAL.contains(program) && longRunning) {
                return ENDLESS;
            }
            if (!Delays.isFinite(elapsed)) {
                return ENDLESS;
            }
        }
        return ends ? new CommandOutcome(elapsed, 0) : ENDLESS;
    }

    private static Optional<Integer> exitOf(ShellStatement statement) {
        return switch (statement.program()) {
            case "exit" -> ExitStatus.parse(statement.argument("0")).map(ExitStatus::code);
            case "false" -> statement.failureEnds() ? Optional.of(1) : Optional.empty();
            default -> Optional.empty();
        };
    }

    private static Optional<Duration> waitOf(ShellStatement statement) {
        return switch (statement.program()) {
            case "sleep" -> sleep(statement.argument(""));
            case "true", "false", "wait" -> Optional.of(Duration.ZERO);
            case "pause" -> Optional.of(Delays.ENDLESS);
            case "tail" ->
                    statement.argument("").equalsIgnoreCase("-f")
                            ? Optional.of(Delays.ENDLESS)
                            : Optional.empty();
            default -> Optional.empty();
        };
    }

    private static Optional<Duration> sleep(String argument) {
        if (argument.equals("infinity") || argument.equals("inf")) {
            return Optional.of(Delays.ENDLESS);
        }
        Matcher parts = SLEEP.matcher(argument);
        if (!parts.matches()) {
            return Optional.empty();
        }
        ChronoUnit unit =
                switch (parts.group(2)) {
                    case "m" -> ChronoUnit.MINUTES;
                    case "h" -> ChronoUnit.HOURS;
                    case "d" -> ChronoUnit.DAYS;
                    default -> ChronoUnit.SECONDS;
                };
        double millis = Double.parseDouble(parts.group(1)) * unit.getDuration().toMillis();
        return Optional.of(Duration.ofMillis(Math.round(millis)));
    }
}
