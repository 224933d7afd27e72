package io.leme.launcher.process;

import io.leme.client.config.TlsMaterial;
import io.leme.machinery.pki.PkiDirectory;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;

/// Folders with an authority and the identities that it has signed.
public final class KeyFolders {
    private KeyFolders() {}

    /// Creates the authority if the folder has none.
    public static PkiDirectory open(Path folder) {
        return PkiDirectory.open(folder, Clock.systemUTC(), new SecureRandom());
    }

    /// @param identity of a client of the store, such as `admin`
    public static TlsMaterial tls(Path folder, String identity) {
        return new TlsMaterial(
                folder.resolve("ca.crt"),
                folder.resolve(identity + ".crt"),
                folder.resolve(identity + ".key"));
    }
}
