package io.leme.store.server;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.SequencedMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The file `listeners` in the data directory, which tells scripts where a running member listens:
/// one line `KIND URL` for each URL. The member does not need it, so failures are only logged.
final class ListenersFile implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ListenersFile.class);

    private final Path file;
    private final Path unfinished;

    ListenersFile(Path dataDirectory) {
        this.file = dataDirectory.resolve("listeners");
        this.unfinished = dataDirectory.resolve("listeners.tmp");
    }

    /// Readers see all lines or no file.
    void write(SequencedMap<String, List<URI>> urlsByKind) {
        StringBuilder lines = new StringBuilder();
        urlsByKind.forEach((kind, urls) ->
                urls.forEach(url -> lines.append(kind).append(' ').append(url).append('\n')));
        try {
            Files.writeString(unfinished, lines);
            Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException failure) {
            LOG.warn("cannot write {}: {}", file, failure.toString());
            delete();
        }
    }

    void delete() {
        try {
            Files.deleteIfExists(file);
            Files.deleteIfExists(unfinished);
        } catch (IOException failure) {
            LOG.warn("cannot delete the list of listeners: {}", failure.toString());
        }
    }

    @Override
    public void close() {
        delete();
    }
}
