package io.leme.store.cli;

import java.util.ArrayList;
import java.util.List;

/// The options of `leme store` for tests. They concern the process and not the member, and etcd has
/// none like them.
///
/// @param inMemory whether the data ends with the process
/// @param exitsWithInput whether the process ends with its standard input
/// @param flags the rest of the command line
public record ProcessOptions(boolean inMemory, boolean exitsWithInput, List<String> flags) {
    private static final String IN_MEMORY = "--in-memory";
    private static final String EXIT_ON_STDIN_CLOSE = "--exit-on-stdin-close";

    public ProcessOptions {
        flags = List.copyOf(flags);
    }

    public static ProcessOptions parse(List<String> arguments) {
        List<String> flags = new ArrayList<>(arguments);
        flags.removeAll(List.of(IN_MEMORY, EXIT_ON_STDIN_CLOSE));
        return new ProcessOptions(
                arguments.contains(IN_MEMORY), arguments.contains(EXIT_ON_STDIN_CLOSE), flags);
    }
}
