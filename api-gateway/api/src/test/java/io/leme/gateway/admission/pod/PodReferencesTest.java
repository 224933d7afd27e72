package io.leme.gateway.admission.pod;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.machinery.codec.text.TextTree;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class PodReferencesTest {
    @Test
    void referencesAreFoundInATextHoweverTheyAreSpelled() {
        String pod =
                """
                {"spec":{"containers":[{"env":[{"name":"A","value":"x"},\
                {"name":"B","valueFrom":{"secretKeyRef":{"name":"plain"}}}]},\
                {"env":[{"name":"C","valueFrom":{"secretKey\\u0052ef":{"name":"escaped"}}}]}]}}\
                """;

        var references = new PodReferences(TextTree.of(pod.getBytes(StandardCharsets.UTF_8)));

        assertThat(references.secrets()).containsExactly("plain", "escaped");
    }
}
