package io.leme.launcher.terminal.api;

import io.leme.launcher.flag.UpDataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The URLs of the store, as a data directory of `leme up` records them.
///
/// @param store client URLs, with commas between them
public record UpAddresses(UpDataDirectory data, String store) {
    /// Empty if `leme up` has never run there.
    public static Optional<UpAddresses> of(UpDataDirectory data) {
        var saved = new Properties();
        // A machine of a cluster also knows the other members, which may run while it does not.
        Path members = data.root().resolve("cluster/client-urls");
        try (var text = Files.newBufferedReader(data.endpoints())) {
            saved.load(text);
            List<String> others = Files.exists(members) ? Files.readAllLines(members) : List.of();
            String urls =
                    Stream.concat(Stream.of(saved.getProperty("store", "")), others.stream())
                            .filter(url -> !url.isBlank())
                            .distinct()
                            .collect(Collectors.joining(","));
            return urls.isEmpty() ? Optional.empty() : Optional.of(new UpAddresses(data, urls));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        } catch (IOException _) {
            throw new TerminalFailure(
                    "can't read the files in " + data.root(),
                    "Run this as the owner of the directory, or name a kubeconfig of your own.");
        }
    }

    /// etcdctl's flags with which the administrator reaches the store.
    public Map<String, String> storeFlags() {
        return Map.of(
                "--endpoints",
                store,
                "--cacert",
                data.keys().resolve("ca.crt").toString(),
                "--cert",
                data.keys().resolve("admin.crt").toString(),
                "--key",
                data.keys().resolve("admin.key").toString());
    }
}
