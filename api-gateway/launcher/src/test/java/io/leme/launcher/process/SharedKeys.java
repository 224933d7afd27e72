package io.leme.launcher.process;

import io.leme.common.file.DurableFiles;
import io.leme.machinery.pki.CertificateProfile;
import io.leme.machinery.pki.PkiDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// One authority and one administrator for the servers of all tests in this JVM, because the
/// administrator's RSA key is slow to generate.
public final class SharedKeys {
    /// The same as that of `leme up`, which therefore keeps the certificate.
    static final CertificateProfile ADMIN =
            CertificateProfile.person("leme-admin", "system:masters");

    private static final Map<String, String> FILES = new HashMap<>();

    private SharedKeys() {}

    /// Creates a folder of keys that has the authority and the identity `admin`.
    public static synchronized PkiDirectory in(Path folder) throws IOException {
        DurableFiles.createPrivate(folder);
        FILES.forEach((name, text) -> DurableFiles.writeSecret(folder.resolve(name), text));
        PkiDirectory keys = KeyFolders.open(folder);
        if (FILES.isEmpty()) {
            keys.identity("admin", ADMIN);
            for (String name : List.of("ca.crt", "ca.key", "admin.crt", "admin.key")) {
                FILES.put(name, Files.readString(folder.resolve(name)));
            }
        }
        return keys;
    }
}
