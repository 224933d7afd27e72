package io.leme.gateway.kind.apiextensions;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.meta.status.FieldError;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CustomResourceDefinitionRulesTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String FORM = "; desired format: https://host[/path]";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "https://a.example/path |",
                "http://a.example | 'https' is the only allowed URL scheme" + FORM,
                "https:///path | host must be specified" + FORM,
                "https://me@a.example | user information is not permitted in the URL",
                "https://a.example#b | fragments are not permitted in the URL",
                "https://a.example?b | query parameters are not permitted in the URL"
            })
    void theAddressOfAWebhookIsPlain(String url, String problem) throws Exception {
        var definition =
                (ObjectNode)
                        JSON.readTree(
                                """
                                {"metadata": {"name": "boats.a.example"},
                                 "spec": {"group": "a.example", "names": {"plural": "boats"},
                                  "conversion": {"strategy": "Webhook", "webhook": {
                                   "conversionReviewVersions": ["v1beta1"],
                                   "clientConfig": {"url": "%s"}}}}}
                                """
                                        .formatted(url));
        List<FieldError> errors = new ArrayList<>();

        new CustomResourceDefinitionRules(InstantSource.system())
                .validate(ValidatedField.root(definition, errors));

        assertThat(errors)
                .filteredOn(error -> error.field().startsWith("spec.conversion"))
                .hasSize(problem == null ? 0 : 1)
                .allSatisfy(error ->
                        assertThat(error.toString())
                                .startsWith("spec.conversion.webhookClientConfig.url: Invalid")
                                .endsWith(problem));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "'additionalProperties':true,'properties':{'a':{'type':'string'}}|",
                "'properties':{'a':{'type':'object','additionalProperties':false}}|",
                "'properties':{'a':{'type':'object','anyOf':[{'properties':{'b':{}}}]}}|",
                "'anyOf':[{'properties':{'b':{}}}]|because it is defined in",
                "'x-kubernetes-map-type':'set'|Unsupported value",
                "'properties':{'a':{'type':'array','items':[{}]}}|not an array",
                "'properties':{'a':{'type':'array','x-kubernetes-list-type':'set',"
                        + "'items':{'type':'object'}}}|must be atomic",
                "'properties':{'a':{'type':'array','x-kubernetes-list-type':'set',"
                        + "'items':{'type':'string','nullable':true}}}|cannot be nullable"
            })
    void schemasAreStructuralAsInKubernetes(String keywords, String problem) throws Exception {
        JsonNode schema = JSON.readTree(("{'type':'object'," + keywords + "}").replace('\'', '"'));
        List<FieldError> errors = new ArrayList<>();

        StructuralSchemaValidation.check(new ValidatedField("schema", schema, errors));

        assertThat(errors)
                .hasSize(problem == null ? 0 : 1)
                .allMatch(error -> error.toString().contains(problem));
    }
}
