package io.leme.store.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.leme.store.cli.OfflineCommandRunner.Form;
import io.leme.store.config.InvalidSettingsException;
import io.leme.store.consensus.StoredEntry;
import io.leme.store.ratis.log.LogReader;
import io.leme.store.rpc.dump.EntryLines;
import io.leme.store.storage.files.LogDirectory;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `leme snapshot log`: prints the log of a member (etcd: `etcd-dump-logs`).
///
/// Test: `LogCommandTest`.
@Command(
        name = "log",
        mixinStandardHelpOptions = true,
        description = {
            "Prints the entries of a member's Raft log: index, term and commands.",
            "Changes no file, so the member may run. Shows keys and values, but no passwords."
        })
public final class LogCommand implements Callable<Integer> {
    @Parameters(paramLabel = "DIRECTORY", description = "The member's --data-dir or --wal-dir.")
    private Path directory = Path.of("");

    @Option(names = "--first-index", paramLabel = "N", description = "The first entry to print.")
    private long first;

    @Option(names = "--last-index", paramLabel = "N", description = "The last entry to print.")
    private long last = Long.MAX_VALUE;

    @Option(
            names = {"-w", "--write-out"},
            description = "simple (a line for each command) or json (a line for each entry).")
    private Form form = Form.SIMPLE;

    @Override
    public Integer call() throws IOException {
        if (first < 0 || last < first) {
            throw new InvalidSettingsException("--first-index must be from 0 to --last-index");
        }
        try {
            print(LogReader.open(LogDirectory.in(directory)));
        } catch (AccessDeniedException denied) {
            throw new IOException("no permission to read " + denied.getFile(), denied);
        }
        return 0;
    }

    private void print(LogReader log) throws IOException {
        if (first < log.firstIndex()) {
            System.err.println("the log begins with entry " + log.firstIndex());
        }
        if (form == Form.SIMPLE) {
            print(EntryLines.TEXT_HEADER);
        }
        Optional<Long> torn = log.read(first, last, this::print);
        torn.ifPresent(index ->
                System.err.println("the log ends with an incomplete record after entry " + index));
    }

    private void print(StoredEntry entry) throws IOException {
        print(
                switch (form) {
                    case SIMPLE -> String.join("\n", EntryLines.text(entry));
                    case JSON -> EntryLines.json(entry);
                });
    }

    /// Writes UTF-8 in every locale, as JSON requires.
    private static void print(String lines) throws IOException {
        System.out.writeBytes((lines + "\n").getBytes(UTF_8));
        if (System.out.checkError()) {
            throw new IOException("cannot write the output");
        }
    }
}
