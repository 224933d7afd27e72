package io.leme.gateway.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.common.file.DurableFiles;
import io.leme.gateway.config.TokenKeyFiles;
import io.leme.gateway.config.TrustSettings;
import io.leme.gateway.kind.EngineFixture;
import io.leme.machinery.pki.PkiDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Gateways at different steps of replacing their CA.
class AuthorityPublisherTest extends EngineFixture {
    @TempDir Path folder;
    private long nanos;
    private int rootUpdates;
    private String old;
    private String next;

    @BeforeEach
    void createAuthorities() throws IOException {
        old = authority("old");
        next = authority("next");
    }

    @Test
    void aGatewayThatLagsIsOverruledOnlyOnceAMinute() {
        AuthorityPublisher ahead = start("ahead", old + next);
        AuthorityPublisher behind = start("behind", next + old);
        write("ahead", next);
        assertThat(afterSync(ahead)).isEqualTo(next);

        assertThat(afterSync(behind)).isEqualTo(next + old);
        assertThat(afterSync(ahead)).isEqualTo(next + old);

        int before = rootUpdates;
        nanos += AuthorityPublisher.REMOVAL_INTERVAL.toNanos();
        assertThat(afterSync(ahead)).isEqualTo(next);
        assertThat(rootUpdates).isEqualTo(before + 1);
    }

    @Test
    void anAuthorityThatIsDroppedDuringARestartLeavesAndThatOfAnotherServerStays()
            throws IOException {
        String other = authority("other");
        start("stranger", other);
        assertThat(afterSync(start("own", old + next))).isEqualTo(other + old + next);

        assertThat(afterSync(start("own", next))).isEqualTo(other + next);
    }

    private String afterSync(AuthorityPublisher publisher) {
        publisher.sync(() -> rootUpdates++);
        return configMaps
                .get(name("kube-system", "extension-apiserver-authentication"), "")
                .tree()
                .at("/data/client-ca-file")
                .asText();
    }

    private AuthorityPublisher start(String gateway, String authorities) {
        Path file = write(gateway, authorities);
        var trust =
                new TrustSettings(
                        Optional.of(file),
                        Optional.empty(),
                        new TokenKeyFiles(file, List.of()),
                        Optional.of(file),
                        Optional.empty());
        return new AuthorityPublisher(catalog, trust, InstantSource.fixed(NOW), () -> nanos);
    }

    private Path write(String gateway, String authorities) {
        DurableFiles.createPrivate(folder.resolve(gateway));
        Path file = folder.resolve(gateway).resolve("ca.crt");
        DurableFiles.writePublic(file, authorities);
        return file;
    }

    private String authority(String name) throws IOException {
        return Files.readString(
                PkiDirectory.open(
                                folder.resolve(name), InstantSource.fixed(NOW), new SecureRandom())
                        .authorityCertificate());
    }
}
