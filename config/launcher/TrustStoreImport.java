import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;

/// Runs as a single source file on a JDK that the launcher has fetched, and gives it the system's
/// certificate authorities. Debian's JDK has none of its own, and Maven has to pass the same
/// proxies as the package manager.
final class TrustStoreImport {
    private TrustStoreImport() {}

    public static void main(String[] arguments) throws IOException, GeneralSecurityException {
        Path system = Path.of("/etc/ssl/certs/ca-certificates.crt");
        if (!Files.isReadable(system)) {
            system = Path.of("/etc/pki/tls/certs/ca-bundle.crt");
        }
        if (!Files.isReadable(system)) {
            return;
        }
        // The JDK reads its trust store without a password, which this format allows.
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        try (var bundle = Files.newInputStream(system)) {
            for (Certificate authority :
                    CertificateFactory.getInstance("X.509").generateCertificates(bundle)) {
                store.setCertificateEntry("system-" + store.size(), authority);
            }
        }
        // It may be a link to a file of the system or of the package manager's cache.
        Path target = Path.of(System.getProperty("java.home"), "lib/security/cacerts");
        Files.deleteIfExists(target);
        try (var out = Files.newOutputStream(target)) {
            store.store(out, "changeit".toCharArray());
        }
    }
}
