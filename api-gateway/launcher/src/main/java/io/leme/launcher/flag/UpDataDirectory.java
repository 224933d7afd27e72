package io.leme.launcher.flag;

import io.leme.common.cli.CommandLine;
import io.leme.common.file.DurableFiles;
import io.leme.machinery.pki.IdentityFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The layout of the data directory of `leme up`.
///
/// @param root absolute
public record UpDataDirectory(Path root) {
    /// The name of the folder with the indexes of large kinds, which may be deleted at any time.
    static final String INDEX = "index";

    /// The directory of the command line, or the default one.
    public static UpDataDirectory of(CommandLine line) {
        Path chosen = line.path("--data-dir").orElse(Path.of("leme-data"));
        return new UpDataDirectory(chosen.toAbsolutePath().normalize());
    }

    /// Whether the command line keeps its data in memory.
    public static boolean isUnused(CommandLine line) {
        return line.isOn("--in-memory")
                || (line.optional("--from").isPresent() && line.path("--data-dir").isEmpty());
    }

    /// Lock file of the process that uses the directory.
    public Path lock() {
        return root.resolve("lock");
    }

    /// An entry that is none of these, of the lock, of the index and of those that a file system or
    /// a user hides there.
    public Optional<Path> entryBesides(List<Path> allowed) throws IOException {
        return DurableFiles.children(root).stream()
                .filter(each -> !allowed.contains(each) && !each.equals(lock()))
                .map(Path::getFileName)
                .filter(name -> !name.toString().matches("(?s)lost\\+found|\\..*|" + INDEX))
                .findFirst();
    }

    /// Directory of keys and certificates.
    public Path keys() {
        return root.resolve("pki");
    }

    /// The certificate of the CA that signs the generated certificates.
    public Path authority() {
        return keys().resolve("ca.crt");
    }

    /// A generated certificate and its key, such as `admin`.
    public IdentityFiles identity(String name) {
        return new IdentityFiles(keys().resolve(name + ".crt"), keys().resolve(name + ".key"));
    }

    /// The generated configuration of encryption at rest, with its key.
    public Path encryption() {
        return keys().resolve("encryption.yaml");
    }

    /// Data directory of the store.
    public Path store() {
        return root.resolve("store");
    }

    /// Data directories, logs and process ids of the members of `--members`, instead of [#store].
    public Path members() {
        return root.resolve("members");
    }

    /// What a machine knows of its place in a cluster.
    public Path cluster() {
        return root.resolve("cluster");
    }

    /// Exists if the store was made from a backup.
    public Path backupMarker() {
        return root.resolve("from-backup");
    }

    /// Whether there is a store that was made from a backup.
    boolean holdsBackup() {
        return Files.exists(backupMarker()) && Files.exists(store());
    }

    /// Exists if the store has served real nodes, and holds a random id of this machine.
    public Path workersMarker() {
        return root.resolve("workers");
    }

    public boolean hasWorkers() {
        return Files.exists(workersMarker()) && (Files.exists(store()) || Files.exists(members()));
    }

    /// The audit log, unless another backend is given.
    Path auditLog() {
        return root.resolve("audit.log");
    }

    /// Kubeconfig for `kubectl`.
    public Path kubeconfig() {
        return root.resolve("kubeconfig");
    }

    /// Options for `curl -K`.
    public Path curlConfig() {
        return root.resolve("curlrc");
    }

    /// Addresses of the last start, for `leme env`.
    public Path endpoints() {
        return root.resolve("endpoints.properties");
    }
}
