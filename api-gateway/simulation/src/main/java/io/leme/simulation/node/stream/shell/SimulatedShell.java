package io.leme.simulation.node.stream.shell;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// One shell, with its variables and its working directory. The commands of a pipeline run one
/// after the other.
public final class SimulatedShell {
    static final Set<String> KEYWORDS = Set.of("if", "for", "while", "until", "case", "{");

    private static final Set<String> NAMES = Set.of("sh", "ash", "bash", "dash");
    private static final Pattern ASSIGNMENT = Pattern.compile("(?s)([A-Za-z_]\\w*)=(.*)");
    private static final int MAX_DEPTH = 8;
    private static final int MAX_ASSIGNED_CHARS = 1024 * 1024;

    /// Counted for each variable beside its characters.
    private static final int VARIABLE_CHARS = 64;

    private static final int NOT_FOUND = 127;
    private static final int KILLED = 137;

    private final ShellMachine machine;
    private final Map<String, String> variables;
    private final int depth;
    private List<String> parameters = List.of("sh");
    private String directory;
    private int assignedChars;
    private long heldBytes;
    private int lastExitCode;
    private boolean exitsOnError;
    private boolean exited;

    @FunctionalInterface
    private interface Work {
        void runIn(SimulatedShell child) throws IOException, InterruptedException;
    }

    private SimulatedShell(
            ShellMachine machine, Map<String, String> variables, String directory, int depth) {
        this.machine = machine;
        this.variables = variables;
        this.directory = directory;
        this.depth = depth;
    }

    /// Runs a command as a container runtime does, without parsing its words.
    ///
    /// @return the exit code
    public static int exec(ShellMachine machine, List<String> command, Stdio stdio)
            throws IOException, InterruptedException {
        String directory = ContainerFiles.resolve("/", machine.workingDirectory());
        var shell = new SimulatedShell(machine, machine.environment(), directory, 0);
        try {
            return shell.run(command, stdio.withLineDiscipline());
        } finally {
            shell.releaseAll();
        }
    }

    public static boolean isShell(String program) {
        return NAMES.contains(baseName(program));
    }

    /// The name of a program without its directory.
    public static String baseName(String program) {
        return program.substring(program.lastIndexOf('/') + 1);
    }

    private int run(List<String> words, Stdio stdio) throws IOException, InterruptedException {
        if (!machine.clock().isRunning()) {
            return exit(KILLED);
        }
        Optional<ShellMachine.Output> answer = machine.answers().apply(String.join(" ", words));
        String name = baseName(words.getFirst());
        var call = new Invocation(this, words.subList(1, words.size()), stdio);
        try {
            if (answer.isEmpty()) {
                return isShell(name)
                        ? inChild(child -> child.runAsShell(call))
                        : builtin(name).run(call);
            }
            stdio.print(answer.get().stdout());
            stdio.printError(answer.get().stderr());
            return answer.get().exitCode();
        } catch (CommandFailure failure) {
            stdio.printError(name + ": " + failure.getMessage() + "\n");
            return failure.exitCode();
        }
    }

    private static Builtins.Builtin builtin(String name) {
        String hint = "not found; the annotation simulation.leme.io/exec can give its answer";
        return Builtins.find(name).orElseThrow(() -> new CommandFailure(hint, NOT_FOUND));
    }

    private int inChild(Work work) throws IOException, InterruptedException {
        if (depth == MAX_DEPTH) {
            throw new CommandFailure("shells are nested too deeply");
        }
        var child =
                new SimulatedShell(machine, new LinkedHashMap<>(variables), directory, depth + 1);
        try {
            work.runIn(child);
        } finally {
            child.releaseAll();
        }
        return child.lastExitCode;
    }

    /// Runs the arguments of `exec` or `env` as a command, which may begin with variables.
    int runArguments(Invocation call) throws IOException, InterruptedException {
        return inChild(
                child -> child.lastExitCode = child.runWords(call.arguments(), call.stdio()));
    }

    /// Runs `sh -c SCRIPT`, `sh FILE`, or `sh` on its input, as this shell.
    private void runAsShell(Invocation call) throws IOException, InterruptedException {
        List<String> arguments = call.arguments();
        int optionWords = countOptionWords(arguments);
        List<String> words = arguments.subList(optionWords, arguments.size());
        Invocation options = call.withArguments(arguments.subList(0, optionWords));
        exitsOnError = options.has('e');
        if (words.isEmpty()) {
            runInput(call.stdio());
        } else if (options.has('c')) {
            parameters = words.size() > 1 ? words.subList(1, words.size()) : parameters;
            runScript(words.getFirst(), call.stdio());
        } else {
            parameters = words;
            runScript(call.shell().readScript(words.getFirst()), call.stdio());
        }
    }

    /// The options of a shell, and the name that follows `-o`, as in `-euo pipefail`.
    private static int countOptionWords(List<String> arguments) {
        int count = 0;
        while (count < arguments.size() && Invocation.isOption(arguments.get(count))) {
            count += arguments.get(count).matches("-[a-z]*o[a-z]*") ? 2 : 1;
        }
        return Math.min(count, arguments.size());
    }

    /// The script is charged to this shell, because the one that runs it frees its buffers after
    /// each pipeline.
    private String readScript(String name) {
        byte[] script = machine.files().read(path(name));
        hold(2L * script.length);
        return new String(script, StandardCharsets.UTF_8);
    }

    private void runInput(Stdio stdio) throws IOException, InterruptedException {
        while (!exited) {
            if (stdio.tty()) {
                stdio.print(directory + " # ");
            }
            String line = readLine(stdio.in());
            if (line.isEmpty()) {
                return;
            }
            try {
                runScript(line, stdio);
            } catch (CommandFailure failure) {
                stdio.printError("sh: " + failure.getMessage() + "\n");
                lastExitCode = failure.exitCode();
                exited = !stdio.tty();
            }
        }
    }

    /// Reads no further than the line's end, because the rest may be a command's input.
    private static String readLine(InputStream in) throws IOException {
        var line = new ByteArrayOutputStream();
        for (int next = in.read(); next >= 0; next = in.read()) {
            line.write(next);
            if (next == '\n') {
                break;
            }
            if (line.size() > ShellLexer.MAX_COMMAND_CHARS) {
                throw ShellLexer.tooLong();
            }
        }
        return line.toString(StandardCharsets.UTF_8);
    }

    private void runScript(String script, Stdio stdio) throws IOException, InterruptedException {
        try {
            runCommands(new ShellLexer(script, this::variable, SimulatedShell::substitute), stdio);
        } finally {
            releaseBuffers();
        }
    }

    private void runCommands(ShellLexer lexer, Stdio stdio)
            throws IOException, InterruptedException {
        String before = ";";
        boolean skipping = false;
        Stdio current = stdio;
        while (!exited && !before.isEmpty()) {
            SimpleCommand command = SimpleCommand.read(lexer);
            if (command.isEmpty() && !command.separator().isEmpty()) {
                continue;
            }
            if (!before.equals("|")) {
                skipping = before.equals(lastExitCode == 0 ? "||" : "&&");
                current = stdio;
                releaseBuffers();
            }
            before = command.separator();
            if (!skipping && !command.isEmpty()) {
                current = runInPipeline(command, current);
            }
        }
    }

    /// @return the streams of the pipeline's next command
    @SuppressWarnings("ThreadPriorityCheck")
    private Stdio runInPipeline(SimpleCommand command, Stdio stdio)
            throws IOException, InterruptedException {
        // Virtual threads are not preempted, and a long script must not stop other requests.
        Thread.yield();
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        hold(command.heapBytes());
        var pipe = new BoundedBuffer(this);
        boolean piped = command.separator().equals("|");
        lastExitCode =
                command.redirect(
                        this,
                        piped ? stdio.withOut(pipe) : stdio,
                        redirected -> runWords(command.words(), redirected));
        boolean tested = piped || List.of("&&", "||").contains(command.separator());
        exited |= exitsOnError && lastExitCode != 0 && !tested;
        return stdio.withIn(new ByteArrayInputStream(pipe.toByteArray()));
    }

    private int runWords(List<String> words, Stdio stdio) throws IOException, InterruptedException {
        int first = 0;
        while (first < words.size() && assign(words.get(first))) {
            first++;
        }
        if (first < words.size() && KEYWORDS.contains(words.get(first))) {
            throw CommandFailure.unsupported(words.get(first));
        }
        if (words.size() == 2 && words.getFirst().equals("(")) {
            return inChild(child -> {
                child.parameters = parameters;
                child.exitsOnError = exitsOnError;
                child.runScript(words.getLast(), stdio);
            });
        }
        return first == words.size() ? 0 : run(words.subList(first, words.size()), stdio);
    }

    private static String substitute() {
        throw CommandFailure.unsupported("command substitution");
    }

    private String variable(String name) {
        if (name.equals("?")) {
            return Integer.toString(lastExitCode);
        }
        if (name.matches("[0-9]")) {
            int index = Integer.parseInt(name);
            return index < parameters.size() ? parameters.get(index) : "";
        }
        return variables.getOrDefault(name, "");
    }

    /// Sets and exports a variable if the word is `NAME=VALUE`.
    boolean assign(String word) {
        Matcher parts = ASSIGNMENT.matcher(word);
        if (!parts.matches()) {
            return false;
        }
        int chars = VARIABLE_CHARS + word.length();
        if (chars > MAX_ASSIGNED_CHARS - assignedChars) {
            throw new CommandFailure("out of memory for variables");
        }
        machine.files().chargeBuffer(2L * chars);
        assignedChars += chars;
        variables.put(parts.group(1), parts.group(2));
        return true;
    }

    /// Charges for a buffer until the current pipeline has ended.
    ///
    /// @throws CommandFailure if there is no room for it
    void hold(long bytes) {
        machine.files().chargeBuffer(bytes);
        heldBytes += bytes;
    }

    private void releaseBuffers() {
        hold(-heldBytes);
    }

    /// Releases the memory of the buffers and the variables, when the shell has ended.
    private void releaseAll() {
        releaseBuffers();
        machine.files().chargeBuffer(-2L * assignedChars);
    }

    Map<String, String> variables() {
        return Collections.unmodifiableMap(variables);
    }

    ShellMachine machine() {
        return machine;
    }

    String path(String name) {
        return ContainerFiles.resolve(directory, name);
    }

    void changeDirectory(String path) {
        directory = path;
    }

    void exitOnError() {
        exitsOnError = true;
    }

    int lastExitCode() {
        return lastExitCode;
    }

    int exit(int exitCode) {
        exited = true;
        return exitCode;
    }

    /// The exit code of `sleep`: 0, or 137 if the container has ended meanwhile. In that case the
    /// shell exits too.
    int afterSleep() {
        return machine.clock().isRunning() ? 0 : exit(KILLED);
    }
}
