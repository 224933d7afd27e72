package io.leme.launcher.flag;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.gateway.config.ApiSettings;
import io.leme.gateway.config.WebhookSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccessOptionsTest {
    @TempDir Path folder;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    --authorization-config=@ | --authorization-mode=RBAC | exclude each other
                    --authentication-config=@ | --oidc-client-id=a | exclude each other
                    --authorization-webhook-config-file=@ | --v=0 | needs --authorization-mode
                    """)
    void flagsThatDoNotFitAreRefused(String one, String other, String error) {
        assertThatThrownBy(() -> parse(one, other)).hasMessageContaining(error);
    }

    @Test
    void aWebhookHasAVersionAndATimeForItsCache() throws IOException {
        String flag = "--authentication-token-webhook-";
        String file = flag + "config-file=@";
        Duration ttl = Duration.ofSeconds(90);

        assertThat(parse(file, flag + "cache-ttl=1m30s").providers().webhook())
                .contains(new WebhookSettings(folder.resolve("file"), "v1beta1", ttl, ttl));
        assertThatThrownBy(() -> parse(file, flag + "cache-ttl=soon"))
                .hasMessageContaining("is not a duration");
        assertThatThrownBy(() -> parse(file, flag + "version=v2"))
                .hasMessageContaining("not one of v1, v1beta1");
    }

    /// @param first `@` in it stands for a file
    private ApiSettings parse(String first, String second) throws IOException {
        String file = Files.writeString(folder.resolve("file"), "").toString();
        return ParsedFlags.gatewayWithStore(first.replace("@", file), second).api();
    }
}
