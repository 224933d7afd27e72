package io.leme.simulation.node.stream.shell;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// The changes that commands have made to the files of all containers. If they exceed the bound,
/// the containers that were used least recently lose theirs.
///
/// Threads: any.
public final class WrittenFiles {
    /// Charged for each entry beside its path and content.
    private static final int ENTRY_BYTES = 512;

    private final SequencedMap<String, Layer> layers = new LinkedHashMap<>(16, 0.75f, true);
    private final long maxTotalBytes;
    private long totalBytes;
    private long bufferBytes;

    private static final class Layer {
        final Map<String, FileEntry> entries = new HashMap<>();
        long bytes;
    }

    /// @param maxTotalBytes for the files of all containers; one container may use a quarter.
    ///   Running commands may buffer another three quarters of this amount.
    public WrittenFiles(long maxTotalBytes) {
        this.maxTotalBytes = maxTotalBytes;
    }

    /// Charges for the buffer of a command, or with a negative number releases it.
    ///
    /// @throws CommandFailure if there is no room for it
    synchronized void chargeBuffer(long bytes) {
        if (bufferBytes + bytes > maxTotalBytes / 4 * 3) {
            throw CommandFailure.noSpace();
        }
        bufferBytes += bytes;
    }

    /// The files of all containers at one moment. They share their contents with the present ones.
    ///
    /// @param bytes the memory that they can keep in use
    /// @param restore makes them the present files, any number of times
    public record Saved(long bytes, Runnable restore) {}

    public synchronized Saved save() {
        Map<String, Map<String, FileEntry>> saved = new LinkedHashMap<>();
        layers.forEach((container, layer) -> saved.put(container, Map.copyOf(layer.entries)));
        return new Saved(totalBytes, () -> restore(saved));
    }

    private synchronized void restore(Map<String, Map<String, FileEntry>> saved) {
        layers.clear();
        totalBytes = 0;
        saved.forEach((container, entries) ->
                entries.forEach((path, entry) -> put(container, path, entry)));
    }

    /// A copy of the changes of one container.
    synchronized Map<String, FileEntry> of(String container) {
        Layer layer = layers.get(container);
        return layer == null ? Map.of() : new HashMap<>(layer.entries);
    }

    synchronized Optional<FileEntry> find(String container, String path) {
        return Optional.ofNullable(layers.get(container)).map(layer -> layer.entries.get(path));
    }

    /// @param entry null to undo the change of the path
    /// @throws CommandFailure if the container has no room for it
    synchronized void put(String container, String path, @Nullable FileEntry entry) {
        Layer layer = layers.getOrDefault(container, new Layer());
        long growth = cost(path, entry) - cost(path, layer.entries.get(path));
        if (layer.bytes + growth > maxTotalBytes / 4) {
            throw CommandFailure.noSpace();
        }
        layer.entries.compute(path, (_, _) -> entry);
        layer.bytes += growth;
        totalBytes += growth;
        layers.compute(container, (_, _) -> layer.entries.isEmpty() ? null : layer);
        while (totalBytes > maxTotalBytes) {
            totalBytes -= layers.pollFirstEntry().getValue().bytes;
        }
    }

    private static long cost(String path, @Nullable FileEntry entry) {
        return entry == null ? 0 : ENTRY_BYTES + 2L * path.length() + entry.size();
    }
}
