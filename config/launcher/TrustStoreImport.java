import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;

/// Runs as a single source file: replaces the trust store of a JDK that the launcher has fetched.
///
/// Arguments: a bundle of certificates in PEM, and the trust store.
final class TrustStoreImport {
    private TrustStoreImport() {}

    public static void main(String[] arguments) throws IOException, GeneralSecurityException {
        // The JDK reads its trust store without a password, which this format allows.
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        try (var bundle = Files.newInputStream(Path.of(arguments[0]))) {
            for (Certificate authority :
                    CertificateFactory.getInstance("X.509").generateCertificates(bundle)) {
                store.setCertificateEntry("system-" + store.size(), authority);
            }
        }
        // It may be a link to a file of the system or of the package manager's cache.
        Path target = Path.of(arguments[1]);
        Files.deleteIfExists(target);
        try (var out = Files.newOutputStream(target)) {
            store.store(out, "changeit".toCharArray());
        }
    }
}
