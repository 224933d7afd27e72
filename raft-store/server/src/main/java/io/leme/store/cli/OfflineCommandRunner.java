package io.leme.store.cli;

import io.leme.store.config.InvalidSettingsException;
import io.leme.store.storage.StorageException;
import io.leme.store.storage.UnknownFormatException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import picocli.CommandLine;

/// Runs commands that work on files. Expected errors become one line of output and an exit code.
public final class OfflineCommandRunner {
    private static final int FAILED = 1;
    private static final int WRONG_OPTIONS = 2;

    private OfflineCommandRunner() {}

    /// The format of a result.
    public enum Form {
        SIMPLE,
        JSON
    }

    public static int run(Object command, String[] arguments) {
        CommandLine line = new CommandLine(command);
        line.setCaseInsensitiveEnumValuesAllowed(true);
        line.setExecutionExceptionHandler((failure, failed, parsed) -> {
            int status =
                    switch (failure) {
                        case InvalidSettingsException _ -> WRONG_OPTIONS;
                        case IOException _, UnknownFormatException _, StorageException _ -> FAILED;
                        default -> throw failure;
                    };
            String name = failed.getCommandSpec().qualifiedName();
            System.err.println(name + ": " + describe(failure));
            return status;
        });
        return line.execute(arguments);
    }

    private static String describe(Exception failure) {
        return switch (failure) {
            case InvalidSettingsException invalid -> String.join("\n", invalid.problems());
            case NoSuchFileException missing -> missing.getFile() + " does not exist";
            case AccessDeniedException denied -> "no permission for " + denied.getFile();
            case StorageException storage when storage.getCause() instanceof Exception cause ->
                    storage.getMessage() + ": " + describe(cause);
            default -> String.valueOf(failure.getMessage());
        };
    }
}
