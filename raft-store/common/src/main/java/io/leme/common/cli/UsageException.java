package io.leme.common.cli;

import java.util.List;

/// A command line is invalid.
public final class UsageException extends RuntimeException {
    public static final int EXIT_CODE = 2;

    private static final long serialVersionUID = 1L;

    private final transient List<String> problems;

    public UsageException(String problem) {
        this(List.of(problem));
    }

    public UsageException(List<String> problems) {
        super(Printable.message(String.join("; ", problems)));
        this.problems = List.copyOf(problems);
    }

    /// One line for each problem.
    public List<String> problems() {
        return problems;
    }

    /// The text for standard error.
    ///
    /// @param command as typed, such as `leme up`
    public String report(String command) {
        String count = problems.size() == 1 ? "" : problems.size() + " problems:\n  - ";
        return "%s: %s%s\nTry: %1$s --help"
                .formatted(command, count, Printable.message(String.join("\n  - ", problems)));
    }
}
