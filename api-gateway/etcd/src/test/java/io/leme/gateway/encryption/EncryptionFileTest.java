package io.leme.gateway.encryption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.gateway.configfile.ConfigFileException;
import io.leme.gateway.encryption.kms.KmsEndpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EncryptionFileTest {
    private static final String HEAD =
            "apiVersion: apiserver.config.k8s.io/v1\nkind: EncryptionConfiguration\n";
    private static final String SECRET = "c2VjcmV0IGlzIHNlY3VyZQ==";

    @TempDir Path folder;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    [] | resources[0].resources: Required value: at least one
                    [Secrets] | should not contain capital letters
                    ['*'] | use '*.' to encrypt all the resources from core API group
                    ['secrets.*'] | the same resource across groups is not supported
                    [events.events.k8s.io] | Use 'events' instead
                    ['*.extensions'] | 'extensions' group has been removed
                    [serviceipallocations] | do not have REST API/s
                    [.apps] | must be RESOURCE or RESOURCE.GROUP
                    [secrets, secrets.] | ["secrets","secrets."]: the same resource cannot be
                    [secrets, '*.'] | using overlapping resources
                    ['*.*', jobs.batch] | using overlapping resources
                    secrets | must be a list
                    """)
    void wrongResourcesAreNamed(String resources, String error) {
        assertThatThrownBy(() ->
                        read(
                                HEAD
                                        + "resources: [{providers: [identity: {}], resources: "
                                        + resources
                                        + "}]"))
                .isInstanceOf(ConfigFileException.class)
                .hasMessageContaining(error);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    {} | does not contain any of the expected
                    {identity: {}, aescbc: {}} | more than one provider specified
                    {aesctr: {}} | providers[0].aesctr: Forbidden: unknown
                    {aescbc: {keys: []}} | at least one keys is required
                    {aescbc: {keys: [{name: a}]}} | secret is a mandatory field for a key
                    {aescbc: {keys: [{secret: YQ==}]}} | name is a mandatory field for a key
                    {aesgcm: {keys: [{name: a, secret: YQ}]}} | "REDACTED": secrets must be base64
                    {aesgcm: {keys: [{secret: YQ==}]}} | got 1, expected one of [16 24 32]
                    {secretbox: {keys: [{secret: YQ==}]}} | got 1, expected one of [32]
                    {kms: {name: a, endpoint: 'unix:///s'}} | KMSv1 is deprecated and not supported
                    {kms: {apiVersion: v3}} | unsupported apiVersion
                    {kms: {apiVersion: v2}} | endpoint is a mandatory field for a kms
                    {kms: {apiVersion: v2, cachesize: 1}} | cachesize is not supported in v2
                    {kms: {apiVersion: v2, timeout: 0s}} | timeout should be a positive value
                    {kms: {apiVersion: v2, name: 'a:b'}} | must not contain ':'
                    {kms: {endpoint: 'tcp://a'}} | unsupported scheme "tcp" for KMS
                    {kms: {endpoint: 'unix://a'}} | must be unix:///PATH
                    {kms: {name: a}}, {kms: {name: a}} | duplicate KMS provider name a
                    """)
    void wrongProvidersAreNamed(String providers, String error) {
        assertThatThrownBy(() ->
                        read(
                                HEAD
                                        + "resources: [{resources: [secrets], providers: ["
                                        + providers
                                        + "]}]"))
                .isInstanceOf(ConfigFileException.class)
                .hasMessageContainingAll("encryption.yaml: ", "line 3: ", error);
    }

    @Test
    void aRuleThatCouldNeverApplyIsRefused() {
        assertThatThrownBy(() ->
                        read(
                                HEAD
                                        + """
                                        resources:
                                          - {resources: ['*.'], providers: [identity: {}]}
                                          - {resources: [secrets], providers: [identity: {}]}
                                        """))
                .hasMessageContainingAll(
                        "line 5", "resource \"secrets\" is masked by earlier rule \"*.\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"keys.kv.leme.io", "*.kv.leme.io"})
    void theKeysOfApplicationsCanOnlyBeExempted(String name) throws IOException {
        String rules = HEAD + "resources: [{resources: ['" + name + "'], providers: [%s]}]";
        String key = "secretbox: {keys: [{name: a, secret: '" + "A".repeat(43) + "='}]}";

        assertThatThrownBy(() -> read(rules.formatted(key)))
                .hasMessageContaining("keys.kv.leme.io can't be encrypted");
        assertThat(read(rules.formatted("identity: {}")).rules()).hasSize(1);
    }

    @Test
    void aSecondDocumentIsRefused() {
        String document = HEAD + "resources: [{resources: [secrets], providers: [identity: {}]}]\n";

        assertThatThrownBy(() -> read(document + "---\n" + document))
                .hasMessageContaining("line 4: a second document");
    }

    @Test
    void aFileWithoutRulesIsRefused() {
        assertThatThrownBy(() -> read("")).hasMessageContaining("is empty");
        assertThatThrownBy(() -> read("# Nothing.")).isInstanceOf(ConfigFileException.class);
        assertThatThrownBy(() -> read(HEAD))
                .hasMessageContaining("at least one resources is required");
    }

    @Test
    void theOldNameOfTheKindAndAbstractSocketsAreUnderstood() throws IOException {
        EncryptionConfig config =
                read(
                        """
                        {"apiVersion": "v1", "kind": "EncryptionConfig", "resources": [{
                          "resources": ["secrets"],
                          "providers": [{"kms":
                            {"apiVersion": "v2", "name": "a", "endpoint": "unix:///@s"}}]
                        }]}
                        """);

        assertThat(config.rules().getFirst().providers())
                .containsExactly(
                        new EncryptionConfig.Entry.Kms(
                                new KmsEndpoint("a", "@s", Duration.ofSeconds(3))));
    }

    @Test
    void noTypingMistakeNearAKeyShowsIt() throws IOException {
        String start =
                HEAD
                        + "resources:\n- resources: [secrets]\n  providers:\n  -"
                        + " aescbc:\n      keys:\n      - ";
        int refused = 0;
        for (String key : List.of("name: a\n        secret: %s\n", "{name: a, secret: %s}")) {
            String text = start + key.formatted(SECRET);
            for (int at = text.indexOf("secret: ") - 1; at <= text.indexOf(SECRET); at++) {
                for (String typed :
                        List.of(
                                "",
                                " ",
                                "*",
                                "&",
                                "!",
                                "!!float ",
                                "[",
                                "{",
                                "\"",
                                ",",
                                "\t",
                                "\n")) {
                    try {
                        var _ =
                                read(
                                        text.substring(0, at)
                                                + typed
                                                + text.substring(
                                                        Math.min(at + 1, text.indexOf(SECRET))));
                    } catch (ConfigFileException e) {
                        refused++;
                        assertThat(e).hasMessageNotContaining(SECRET.substring(2, 12)).hasNoCause();
                    }
                }
            }
        }
        assertThat(refused).isGreaterThan(100);
    }

    private EncryptionConfig read(String text) throws IOException {
        return EncryptionFile.read(Files.writeString(folder.resolve("encryption.yaml"), text));
    }
}
