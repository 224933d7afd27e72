package io.leme.gateway.cel;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.leme.machinery.meta.status.FieldError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class RuleRatchetingTest {
    @Test
    void theItemsOfAnUnchangedListWithoutKeysAreCheckedByTransitionRulesOnly() {
        CelValidator validator =
                CelValidator.compile(
                        yaml(
                                """
                                type: object
                                properties:
                                  sizes:
                                    type: array
                                    items:
                                      type: integer
                                      x-kubernetes-validations:
                                      - {rule: self < 5, message: large}
                                      - rule: oldSelf.hasValue() || self < 9
                                        optionalOldSelf: true
                                        message: huge
                                """));

        assertThat(
                        texts(
                                validator.check(
                                        yaml("{sizes: [7, 9], a: 1}"),
                                        yaml("{sizes: [7, 9]}"),
                                        () -> 0)))
                .containsExactly("sizes[1]: Invalid value: 9: huge");
        assertThat(texts(validator.check(yaml("{sizes: [7, 1]}"), yaml("{sizes: [7]}"), () -> 0)))
                .containsExactly("sizes[0]: Invalid value: 7: large");
    }

    private static List<String> texts(List<FieldError> errors) {
        return errors.stream().map(FieldError::toString).toList();
    }

    private static ObjectNode yaml(String text) {
        try {
            return (ObjectNode) new YAMLMapper().readTree(text);
        } catch (IOException wrong) {
            throw new UncheckedIOException(wrong);
        }
    }
}
