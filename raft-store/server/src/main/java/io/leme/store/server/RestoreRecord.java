package io.leme.store.server;

import io.leme.common.file.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Says when a cluster of `leme up` began a history of its own, and which members may go on with
/// the earlier one. Its text is a frozen format, with one value on a line.
///
/// @param clusterId of the store that it belongs to
/// @param epochMillis later than that of every record in the restored state
/// @param rehearsal whether the earlier cluster is meant to go on
/// @param formerUrls the client URLs of that cluster's members
public record RestoreRecord(
        long clusterId, long epochMillis, boolean rehearsal, List<String> formerUrls) {
    /// Its key in the store.
    public static final String KEY = "leme/cluster/restore";

    /// The record of a cluster that was never restored.
    public static final RestoreRecord NONE = new RestoreRecord(0, 0, false, List.of());

    private static final String FILE = "cluster/restore";
    private static final String CLIENT_URLS = "cluster/client-urls";

    /// @param source for the error
    public static RestoreRecord parse(String text, Object source) throws IOException {
        List<String> lines = text.lines().toList();
        try {
            return new RestoreRecord(
                    Long.parseUnsignedLong(lines.get(0), 16),
                    Long.parseLong(lines.get(1)),
                    Boolean.parseBoolean(lines.get(2)),
                    lines.subList(3, lines.size()));
        } catch (NumberFormatException | IndexOutOfBoundsException _) {
            throw new IOException(source + " is malformed");
        }
    }

    public String text() {
        return "%x\n%d\n%b\n%s"
                .formatted(clusterId, epochMillis, rehearsal, String.join("\n", formerUrls));
    }

    /// The copy in a data directory, unless it is of another store, such as one that was replaced.
    public static RestoreRecord in(Path root, long clusterId) throws IOException {
        Path file = root.resolve(FILE);
        RestoreRecord saved = Files.exists(file) ? parse(Files.readString(file), file) : NONE;
        return saved.clusterId == clusterId ? saved : NONE;
    }

    public void saveIn(Path root) throws IOException {
        Path file = root.resolve(FILE);
        DurableFiles.createDirectories(file.resolveSibling(""));
        DurableFiles.write(file, text().getBytes(StandardCharsets.UTF_8));
    }

    /// The record of a history that branches off this one now.
    ///
    /// @param urls of members, besides those that the data directory knows
    public RestoreRecord next(long newClusterId, boolean isRehearsal, Path root, List<String> urls)
            throws IOException {
        return new RestoreRecord(
                newClusterId,
                Math.max(System.currentTimeMillis(), epochMillis + 1),
                isRehearsal,
                Stream.concat(urls.stream(), knownUrls(root).stream())
                        .filter(url -> url.startsWith("https://"))
                        .distinct()
                        .toList());
    }

    /// The client URLs of the members that a machine knew last.
    public static List<String> knownUrls(Path root) throws IOException {
        Path file = root.resolve(CLIENT_URLS);
        return Files.exists(file) ? Files.readAllLines(file) : List.of();
    }
}
