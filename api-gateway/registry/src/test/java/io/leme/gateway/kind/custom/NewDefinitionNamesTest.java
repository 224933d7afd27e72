package io.leme.gateway.kind.custom;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.apiextensions.CustomResourceDefinitionRules;
import java.time.InstantSource;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NewDefinitionNamesTest {
    @ParameterizedTest
    @CsvSource({"kubectl-create,''", "Java-http-client,boats"})
    void onlyTheTestLibraryIsShownThePluralOfANewDefinition(String manager, String plural) {
        ObjectNode definition = JsonNodeFactory.instance.objectNode();
        definition
                .putObject("metadata")
                .putArray("managedFields")
                .addObject()
                .put("manager", manager);
        definition.putObject("spec").putObject("names").put("plural", "boats");

        new CustomResourceDefinitionRules(InstantSource.system()).prepareForCreate(definition);

        assertThat(definition.at("/status/acceptedNames/plural").textValue()).isEqualTo(plural);
    }
}
