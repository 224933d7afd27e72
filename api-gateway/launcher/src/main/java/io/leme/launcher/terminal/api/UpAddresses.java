package io.leme.launcher.terminal.api;

import io.leme.launcher.flag.UpDataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/// The store's URLs at the last start of `leme up` in a data directory.
///
/// @param store client URLs, with commas between them
public record UpAddresses(UpDataDirectory data, String store) {
    /// Empty if `leme up` has never run there.
    public static Optional<UpAddresses> of(UpDataDirectory data) {
        var saved = new Properties();
        try (var text = Files.newBufferedReader(data.endpoints())) {
            saved.load(text);
        } catch (NoSuchFileException _) {
            return Optional.empty();
        } catch (IOException _) {
            throw new TerminalFailure(
                    "can't read " + data.endpoints(),
                    "Run this as the owner of the directory, or name a kubeconfig of your own.");
        }
        return Optional.ofNullable(saved.getProperty("store"))
                .map(store -> new UpAddresses(data, store));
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
