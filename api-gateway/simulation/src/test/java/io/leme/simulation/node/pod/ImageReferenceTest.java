package io.leme.simulation.node.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ImageReferenceTest {
    private static Optional<String> problem(String image) {
        return ImageReference.problem(image.replace("HEX", "0123456789abcdef".repeat(4)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "auto",
                "a__b/c---d.e:_V1.0-rc",
                "Shop/web",
                "localhost/a",
                "localhost:5000",
                "Registry.example:5000/a/b/c:1",
                "[fc00::1]:5000/a",
                "a_b.c/d",
                "a@sha256:HEX",
                "a:1@sha512:HEXHEX",
                "sha256:HEX"
            })
    void aValidNamePasses(String image) {
        assertThat(problem(image)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    shop/web:              | invalid reference format
                    :1.0                   | invalid reference format
                    /web                   | invalid reference format
                    shop//web              | invalid reference format
                    web:1:2                | invalid reference format
                    web:4.4e+07            | invalid reference format
                    web:-1                 | invalid reference format
                    web:HEXHEX1            | invalid reference format
                    a___b                  | invalid reference format
                    https://quay.io/web    | invalid reference format
                    web@sha256:abc         | invalid reference format
                    Web:1                  | name (library/Web) must be lowercase
                    quay.io/Shop/web       | name (Shop/web) must be lowercase
                    A_b.c/web              | repository name must be lowercase
                    HEXHEXHEXHEX           | must not be more than 255 characters
                    HEX                    | cannot specify 64-byte hexadecimal strings
                    web@sha256:HEX0        | invalid checksum digest length
                    web@SHA256:x           | name (library/web@SHA256) must be lowercase
                    web:1@SHA256:HEX       | invalid checksum digest format
                    web@md5:HEX            | unsupported digest algorithm
                    """)
    void anInvalidNameIsExplained(String image, String why) {
        assertThat(problem(image).orElseThrow()).endsWith(why);
    }

    @Test
    void aVeryLongNameDoesNotOverflowTheStack() {
        assertThat(problem("a.".repeat(20_000) + "a/" + "b-b/".repeat(20_000))).isPresent();
    }
}
