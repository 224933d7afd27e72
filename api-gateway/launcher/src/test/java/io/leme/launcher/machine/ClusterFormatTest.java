package io.leme.launcher.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.machinery.pki.ClusterKeys;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/// Texts of format 1, which every later release has to read.
class ClusterFormatTest {
    private static final String KEY =
            """
            {"publicKey":"MCowBQYDK2VuAyEA8eUnNsfdC5zT8oku2d3ys2E19xeCxh+ykcR/P3GauXU=",
             "privateKey":"MC4CAQAwBQYDK2VuBCIEIHkAtTxAyh9WyWs+6iQrj5jqpQdfJLG7vpk37iXAAAUX"}
            """;
    private static final String RECORD =
            """
            {"invitations":{"ab":7},"machines":[{"name":"a","peerUrl":"https://a:2380",
             "publicKey":"","token":"cd",
             "report":{"gateway":"https://a:6443","keyGeneration":1,"settings":{"--workers":"ef"}},
             "offer":{"generation":2,
             "sealed":
             "6heI2o/YsZw4gCkgUJohl2V3UmAl36nLh5prL3FX6BY=.sxajZpoW5dRWQ0q91J7FdUVHUr4="}}]}
            """;

    @Test
    void recordsKeepTheirFields() throws IOException {
        assertRoundTrip(KEY, MachineKey.class);
        assertRoundTrip(RECORD, ClusterRecord.class);
        assertRoundTrip("{\"generation\":1,\"files\":{\"ca.crt\":\"PEM\"}}", ClusterKeys.class);
        assertRoundTrip(
                """
                {"name":"b","peerUrl":"https://b:2380","behindNat":false,
                 "token":"cd","peers":["https://a:2380"],
                 "flags":{"own":{"--name":["b"]},"shared":{"--workers":["true"]},
                 "files":{"--token-auth-file":"cluster/inherited-token-auth-file"}}}
                """,
                MachineFiles.Saved.class);
    }

    @Test
    void sharedSettingsKeepTheirFields() throws IOException {
        assertRoundTrip(
                "{\"id\":\"a\",\"keyGeneration\":1,\"nonce\":\"AA==\",\"sealed\":\"AQ==\"}",
                SealedValue.Stored.class);
        assertRoundTrip(
                "{\"flags\":{\"--a\":[\"b\"]},\"files\":{\"--c\":\"AA==\"}}",
                SharedSettings.Content.class);
        assertRoundTrip(
                "{\"id\":\"a\",\"flags\":{\"own\":{},\"shared\":{},\"files\":{}}}",
                MachineFiles.Installed.class);
        assertRoundTrip(
                "{\"text\":\"a\",\"step\":\"NEW_KEY_READS\"}", SharedEncryption.Content.class);
        assertRoundTrip(
                "{\"id\":\"a\",\"step\":\"NEW_KEY_WRITES\"}", SharedEncryption.Installed.class);
        assertRoundTrip(
                """
                {"name":"a","publicKey":"b","gateway":"https://a:6443",
                 "settings":{"seen":"c","refusal":"","pending":[],"stated":["--d"],"remembered":[],
                             "joined":true,"overridden":[]},
                 "encryption":{"keys":{"fingerprints":{"/secrets":["identity"]}},"change":1,
                               "generated":true,"fault":"","waits":false}}
                """,
                MachineFacts.class);
    }

    @Test
    void sealedKeysOpenOnlyOnTheirMachine() throws IOException {
        String sealed =
                RecordJson.read(RECORD, ClusterRecord.class, "")
                        .machines()
                        .getFirst()
                        .offer()
                        .sealed();

        assertThat(RecordJson.read(KEY, MachineKey.class, "").open(sealed)).isEqualTo("keys");
        assertThatThrownBy(() -> MachineKey.create().open(sealed))
                .hasMessageContaining("not sealed for this machine");
    }

    /// Has a type parameter, because Eclipse's compiler misreads `Class<? extends Record>` here.
    private static <T extends Record> void assertRoundTrip(String text, Class<T> type)
            throws IOException {
        assertThat(RecordJson.write(RecordJson.read(text, type, "")))
                .isEqualToIgnoringWhitespace(text);
    }
}
