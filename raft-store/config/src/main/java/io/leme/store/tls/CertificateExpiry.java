package io.leme.store.tls;

import io.leme.common.file.ReloadedFile;
import io.leme.common.file.ReloadedFile.ValueReader;
import io.leme.common.pem.PemFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.slf4j.helpers.NOPLogger;

/// When the first certificate of each file expires. Ignores the changes that the ports refuse, so
/// that a failed renewal does not look like a successful one. Logs nothing, because the ports do.
///
/// Threads: any, after the files have been added.
public final class CertificateExpiry {
    private final Map<Path, ReloadedFile<List<X509Certificate>>> files = new LinkedHashMap<>();

    public void addPair(Path certificate, Path key) {
        add(_ -> ReloadingKeyManager.completePair(certificate, key).chain(), certificate, key);
    }

    public void addAuthorities(Path file) {
        add(_ -> PemFile.complete(file).certificates(), file);
    }

    private void add(ValueReader<List<X509Certificate>, IOException> later, Path... paths) {
        Path file = paths[0];
        ValueReader<List<X509Certificate>, IOException> reader =
                previous ->
                        previous.isEmpty()
                                ? new PemFile(file.toString(), Files.readAllBytes(file))
                                        .certificates()
                                : later.read(previous);
        try {
            files.putIfAbsent(file, ReloadedFile.of(reader, paths).loggingTo(NOPLogger.NOP_LOGGER));
        } catch (IOException _) {
            // A member does not start with such a file if it uses it.
        }
    }

    public void forEach(BiConsumer<Path, Instant> expiry) {
        files.forEach((file, content) -> expiry.accept(file, earliest(content.latest())));
    }

    private static Instant earliest(List<X509Certificate> certificates) {
        return Collections.min(
                certificates.stream().map(each -> each.getNotAfter().toInstant()).toList());
    }
}
