package io.leme.simulation.node.stream.shell;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The commands that read and change files.
final class FileCommands {
    private static final Pattern TAIL_OPTION = Pattern.compile("-([cn]?) ?(\\+?)([0-9]+)");

    private FileCommands() {}

    static int cd(Invocation call) {
        String path = call.shell().path(call.operandsOr("/root").getFirst());
        if (!call.files().isDirectory(path)) {
            throw CommandFailure.noSuchFile(path);
        }
        call.shell().changeDirectory(path);
        return 0;
    }

    static int cat(Invocation call) throws IOException {
        for (String name : call.operandsOr("-")) {
            call.open(name).transferTo(call.stdio().out());
        }
        return 0;
    }

    /// One name a line; `-l` adds type and size, and `-a` the names that begin with a dot.
    static int ls(Invocation call) throws IOException {
        for (String name : call.operandsOr(".")) {
            String path = call.shell().path(name);
            FileEntry found =
                    call.files().find(path).orElseThrow(() -> CommandFailure.noSuchFile(name));
            if (found instanceof FileEntry.Regular) {
                list(call, name, found);
                continue;
            }
            for (Map.Entry<String, FileEntry> each : call.files().tree(path).entrySet()) {
                String below = each.getKey().substring(path.length()).replaceFirst("^/", "");
                boolean hidden = below.startsWith(".") && !call.has('a');
                if (!below.isEmpty() && !below.contains("/") && !hidden) {
                    list(call, below, each.getValue());
                }
            }
        }
        return 0;
    }

    private static void list(Invocation call, String name, FileEntry entry) throws IOException {
        String mode = entry instanceof FileEntry.Directory ? "drwxr-xr-x" : "-rw-r--r--";
        String details = "%s 1 root root %8d Jan  1  1970 ".formatted(mode, entry.size());
        call.stdio().print((call.has('l') ? details : "") + name + "\n");
    }

    static int mkdir(Invocation call) {
        for (String name : call.operands()) {
            String path = call.shell().path(name);
            if (!call.has('p') && call.files().find(path).isPresent()) {
                throw new CommandFailure(name + ": File exists");
            }
            call.files().makeDirectories(path);
        }
        return 0;
    }

    static int rm(Invocation call) {
        for (String name : call.operands()) {
            String path = call.shell().path(name);
            if (!call.has('f') && call.files().find(path).isEmpty()) {
                throw CommandFailure.noSuchFile(name);
            }
            if (!call.has('r') && !call.has('R') && call.files().isDirectory(path)) {
                throw new CommandFailure(name + ": Is a directory");
            }
            call.files().remove(path);
        }
        return 0;
    }

    static int touch(Invocation call) {
        for (String name : call.operands()) {
            String path = call.shell().path(name);
            if (call.files().find(path).isEmpty()) {
                call.files().write(path, new byte[0]);
            }
        }
        return 0;
    }

    static int test(Invocation call) {
        List<String> words =
                call.arguments().stream().takeWhile(word -> !word.equals("]")).toList();
        boolean negated = !words.isEmpty() && words.getFirst().equals("!");
        return holds(call, words.subList(negated ? 1 : 0, words.size())) == negated ? 1 : 0;
    }

    private static boolean holds(Invocation call, List<String> words) {
        if (words.size() < 2) {
            return !String.join("", words).isEmpty();
        }
        String last = words.getLast();
        Optional<FileEntry> entry =
                call.files().find(call.shell().path(last)).filter(_ -> !last.isEmpty());
        String operator = words.size() > 3 ? "this expression" : words.get(words.size() - 2);
        return switch (operator) {
            case "-e" -> entry.isPresent();
            case "-d" -> entry.filter(FileEntry.Directory.class::isInstance).isPresent();
            case "-f" -> entry.filter(FileEntry.Regular.class::isInstance).isPresent();
            case "-x" -> Builtins.exists(last) || call.files().isDirectory(call.shell().path(last));
            case "-n" -> !last.isEmpty();
            case "-z" -> last.isEmpty();
            case "=" -> words.getFirst().equals(last);
            case "!=" -> !words.getFirst().equals(last);
            default -> throw CommandFailure.unsupported(operator);
        };
    }

    /// `kubectl cp --retries` runs `tail -c+N`.
    static int tail(Invocation call) throws IOException {
        String line = String.join(" ", call.arguments());
        Matcher option = TAIL_OPTION.matcher(line);
        boolean given = option.lookingAt();
        String name = line.substring(given ? option.end() : 0).strip();
        if (name.startsWith("-")) {
            throw CommandFailure.unsupported(name.split(" ", 2)[0]);
        }
        String text = readAll(call, name.isEmpty() ? "-" : name);
        boolean bytes = given && option.group(1).equals("c");
        long count = given ? Builtins.number(option.group(3)) : 10;
        long units = bytes ? text.length() : lineEnds(text) + (text.endsWith("\n") ? 0 : 1);
        boolean fromStart = given && option.group(2).equals("+");
        long skipped = Math.clamp(fromStart ? count - 1 : units - count, 0, units);
        int start = bytes ? (int) skipped : afterLines(text, skipped);
        call.stdio().out().write(text.substring(start).getBytes(StandardCharsets.ISO_8859_1));
        return 0;
    }

    private static int afterLines(String text, long lines) {
        int start = 0;
        for (long i = 0; i < lines; i++) {
            int end = text.indexOf('\n', start);
            start = end < 0 ? text.length() : end + 1;
        }
        return start;
    }

    static int wc(Invocation call) throws IOException {
        if (call.has('c') == call.has('l')) {
            throw CommandFailure.unsupported("any use but -c or -l");
        }
        for (String name : call.operandsOr("-")) {
            String text = readAll(call, name);
            long count = call.has('c') ? text.length() : lineEnds(text);
            call.stdio().print(count + (name.equals("-") ? "" : " " + name) + "\n");
        }
        return 0;
    }

    private static long lineEnds(String text) {
        return text.chars().filter(each -> each == '\n').count();
    }

    /// One character for each byte.
    private static String readAll(Invocation call, String name) throws IOException {
        var content = new BoundedBuffer(call.shell());
        call.open(name).transferTo(content);
        return content.toString(StandardCharsets.ISO_8859_1);
    }
}
