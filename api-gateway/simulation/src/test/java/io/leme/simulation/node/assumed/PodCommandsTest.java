package io.leme.simulation.node.assumed;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodCommandsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    create --secret-name=serving --namespace=a        | serving
                    --cert-secret-name serving --tls-secret other/b.c | serving b.c
                    ; CA_SECRET_NAME=ca ; NAME=web                    | ca
                    kubectl -n a create secret tls "serving" --cert=c | serving
                    kubectl create secret generic app-$SUFFIX         | ``
                    --client-secret=password ; JWT_SECRET=password    | ``
                    kubectl get secret other && echo secret missing   | ``
                    """)
    void onlyWhatIsClearlyTheNameOfASecretIsTakenForOne(String text, String names) {
        assertThat(String.join(" ", new PodCommands(text).names(ConfigKind.SECRET)))
                .isEqualTo(names);
    }

    @Test
    void aPartOfAWordIsNoMention() {
        var commands = new PodCommands("--certs=web-tls --dir /etc/ca");

        assertThat(List.of("web-tls", "web", "tls", "ca").stream().filter(commands::mentions))
                .containsExactly("web-tls", "ca");
    }
}
