package io.leme.launcher.cli;

import io.leme.machinery.pki.AtomicFiles;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.machinery.pki.PemFiles;
import io.leme.machinery.pki.PkiDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// The CA that signs certificate signing requests and the certificates of users. It is not the one
/// of the generated keys, because the store trusts that one: a kubelet could read every secret at
/// the store's port.
record SignerKeys(PkiDirectory keys) {
    static final String FOLDER = "signer";

    /// Creates the CA if it is missing.
    ///
    /// @param folder of all generated keys
    static SignerKeys in(Path folder) {
        return new SignerKeys(
                PkiDirectory.open(folder.resolve(FOLDER), Clock.systemUTC(), new SecureRandom()));
    }

    static boolean existIn(Path folder) {
        return Files.isDirectory(folder.resolve(FOLDER));
    }

    IdentityFiles authority() {
        return keys.authorityFiles();
    }

    /// The file of the CAs whose client certificates the gateway accepts. Certificates that were
    /// signed in an earlier run stay valid, also without `--nodes`.
    ///
    /// @param signs whether this run signs requests
    static Path clientAuthorities(Path folder, List<Path> others, boolean signs)
            throws IOException {
        List<X509Certificate> all = new ArrayList<>();
        others.forEach(file -> all.addAll(PemFiles.certificates(file)));
        if (signs || existIn(folder)) {
            all.addAll(PemFiles.certificates(in(folder).authority().certificate()));
        }
        String text = all.stream().map(PemFiles::text).collect(Collectors.joining());
        Path file = folder.resolve("client-authorities.crt");
        if (Files.notExists(file)
                || !Files.readString(file, StandardCharsets.ISO_8859_1).equals(text)) {
            AtomicFiles.writePublic(file, text);
        }
        return file;
    }
}
