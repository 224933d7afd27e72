package io.leme.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.launcher.flag.ParsedFlags;
import io.leme.launcher.flag.UpSettings;
import io.leme.machinery.pki.PemFiles;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UpKeysTest {
    @TempDir Path folder;

    @Test
    void onlyTheGatewayTrustsTheSignerAndAlsoInALaterRunWithoutNodes() throws Exception {
        UpSettings settings = ParsedFlags.up("--data-dir=" + folder);
        var keys = new UpKeys(settings, /* hasToken= */ true);
        Path generated = settings.data().authority();
        assertThat(keys.clientAuthorities(false)).hasSameTextualContentAs(generated);

        var signer = PemFiles.certificates(UpKeys.signer(settings.data()).authorityCertificate());

        assertThat(PemFiles.certificates(generated)).doesNotContainAnyElementsOf(signer);
        assertThat(PemFiles.certificates(keys.clientAuthorities(false)))
                .containsAll(PemFiles.certificates(generated))
                .containsAll(signer);
    }
}
