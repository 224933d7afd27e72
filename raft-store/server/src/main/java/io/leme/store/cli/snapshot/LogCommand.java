package io.leme.store.cli.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.leme.common.cli.CommandLine;
import io.leme.store.config.InvalidSettingsException;
import io.leme.store.consensus.StoredEntry;
import io.leme.store.ratis.log.LogReader;
import io.leme.store.rpc.dump.EntryLines;
import io.leme.store.storage.files.LogDirectory;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.Optional;

/// `leme snapshot log`: prints the log of a member (etcd: `etcd-dump-logs`).
///
/// Test: `LogCommandTest`.
record LogCommand(CommandLine line, boolean json) {
    int run() throws IOException {
        Path directory = Path.of(line.operands().getFirst());
        long first = line.longNumber("--first-index");
        long last = line.isGiven("--last-index") ? line.longNumber("--last-index") : Long.MAX_VALUE;
        if (first < 0 || last < first) {
            throw new InvalidSettingsException("--first-index must be from 0 to --last-index");
        }
        try {
            print(LogReader.open(LogDirectory.in(directory)), first, last);
        } catch (AccessDeniedException denied) {
            throw new IOException("no permission to read " + denied.getFile(), denied);
        }
        return 0;
    }

    private void print(LogReader log, long first, long last) throws IOException {
        if (first < log.firstIndex()) {
            System.err.println("the log begins with entry " + log.firstIndex());
        }
        if (!json) {
            print(EntryLines.TEXT_HEADER);
        }
        Optional<Long> torn = log.read(first, last, this::print);
        torn.ifPresent(index ->
                System.err.println("the log ends with an incomplete record after entry " + index));
    }

    private void print(StoredEntry entry) throws IOException {
        print(json ? EntryLines.json(entry) : String.join("\n", EntryLines.text(entry)));
    }

    /// Writes UTF-8 in every locale, as JSON requires.
    private static void print(String lines) throws IOException {
        System.out.writeBytes((lines + "\n").getBytes(UTF_8));
        if (System.out.checkError()) {
            throw new IOException("cannot write the output");
        }
    }
}
