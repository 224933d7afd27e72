package io.leme.store.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.common.file.ReloadedFile;
import io.leme.common.pem.PemFile;
import io.leme.testbed.cluster.TestCertificates;
import io.leme.testbed.cluster.TestCertificates.Identity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.event.Level;
import org.slf4j.event.SubstituteLoggingEvent;
import org.slf4j.helpers.SubstituteLogger;

class ReloadedFilesTest {
    @TempDir Path directory;

    @Test
    void aBrokenFileKeepsItsContentAndCausesOneWarning() throws IOException {
        Path file = Files.writeString(directory.resolve("file"), "old");
        var events = new ArrayDeque<SubstituteLoggingEvent>();
        ReloadedFile<String> content = ReloadedFile.of(_ -> Files.readString(file), file);
        content.loggingTo(new SubstituteLogger("", events, false));

        Files.delete(file);
        assertThat(content.latest()).isEqualTo("old");
        assertThat(content.reloads()).isZero();
        Files.writeString(file, "newer");
        assertThat(content.latest()).isEqualTo("newer");
        assertThat(content.reloads()).isOne();

        assertThat(events)
                .map(SubstituteLoggingEvent::getLevel)
                .containsExactly(Level.WARN, Level.INFO);
    }

    @Test
    void anErrorWithoutAMessageCausesOneWarning() {
        var events = new ArrayDeque<SubstituteLoggingEvent>();
        var content = ReloadedFile.startingWith("old", new ArrayDeque<String>()::pop, directory);
        content.loggingTo(new SubstituteLogger("", events, false));

        assertThat(List.of(content.latest(), content.latest())).containsOnly("old");

        assertThat(events).hasSize(1);
    }

    @Test
    void aCutOffAuthorityIsSkippedAtTheStartButDropsNoneLater() throws IOException {
        String first = Files.readString(new TestCertificates(directory).authority());
        Path file = new TestCertificates(directory).authority();
        String second = Files.readString(file);
        Files.writeString(file, first + second);
        var running = RestrictedTrustManager.of(file, ClientCertificateRules.NONE);

        for (String cut :
                List.of(
                        second.replaceFirst("-\n$", ""),
                        second.substring(0, 90),
                        second.substring(1))) {
            Files.writeString(file, first + cut);

            assertThat(running.getAcceptedIssuers()).hasSize(2);
            assertThat(
                            RestrictedTrustManager.of(file, ClientCertificateRules.NONE)
                                    .getAcceptedIssuers())
                    .hasSize(1);
            assertThat(new PemFile(file).incompleteBlock())
                    .contains(
                            file
                                    + " has an incomplete PEM block in line "
                                    + (first.lines().count() + 1));
        }
    }

    @Test
    void theExpiryIsTheEarliestOfTheCertificatesInUse() throws IOException {
        Path certificate = directory.resolve("cert.pem");
        Path key = directory.resolve("key.pem");
        Identity month = new TestCertificates(directory).issue("month");
        new SelfSignedCertificate(certificate, key).ensure(List.of("a"), Instant.now(), 1);
        Instant inAYear = end(certificate);
        Instant inAMonth = end(month.certificate());
        String renewed = Files.readString(month.certificate());
        Path both =
                Files.writeString(
                        directory.resolve("both.pem"), Files.readString(certificate) + renewed);
        var expiry = new CertificateExpiry();
        expiry.addPair(certificate, key);
        expiry.addAuthorities(both);
        Map<Path, Instant> ends = new HashMap<>();

        Files.writeString(certificate, renewed);
        expiry.forEach(ends::put);
        assertThat(ends).isEqualTo(Map.of(certificate, inAYear, both, inAMonth));

        Files.writeString(key, Files.readString(month.key()));
        expiry.forEach(ends::put);
        assertThat(ends).containsEntry(certificate, inAMonth);
    }

    private static Instant end(Path file) throws IOException {
        return new PemFile(file).certificates().getFirst().getNotAfter().toInstant();
    }
}
