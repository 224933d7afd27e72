package io.leme.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.launcher.process.KeyFolders;
import io.leme.machinery.pki.PemFiles;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SignerKeysTest {
    @TempDir Path folder;

    @Test
    void onlyTheGatewayTrustsTheSignerAndAlsoInALaterRunWithoutNodes() throws Exception {
        Path generated = KeyFolders.open(folder).authorityCertificate();
        assertThat(SignerKeys.clientAuthorities(folder, List.of(generated), false))
                .hasSameTextualContentAs(generated);

        var signer = PemFiles.certificates(SignerKeys.in(folder).authority().certificate());

        assertThat(PemFiles.certificates(generated)).doesNotContainAnyElementsOf(signer);
        assertThat(
                        PemFiles.certificates(
                                SignerKeys.clientAuthorities(folder, List.of(generated), false)))
                .containsAll(PemFiles.certificates(generated))
                .containsAll(signer);
    }
}
