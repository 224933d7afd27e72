package io.leme.gateway.kind.custom;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.codec.syntax.SingleQuotedJson;
import io.leme.machinery.codec.text.SettledParts;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CustomResourceStrategyTest {
    private static final String DEFINITION =
            """
            {'spec':{'group':'a.b','names':{'plural':'boats','kind':'Boat'},'versions':[{
            'name':'v1','storage':true,'subresources':{'scale':{'specReplicasPath':'.spec.oars'}},
            'schema':{'openAPIV3Schema':{'type':'object','properties':{
            'name':{'type':'string','x-kubernetes-validations':[{'rule':'false','message':'no'}]},
            'age':{'type':'integer','x-kubernetes-validations':[{'rule':'false','message':'no'}]}
            }}}}]}}
            """;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{'spec':{'oars':1.5}}|1.5 is of the type float64, expected int64",
                "{'spec':{'oars':true}}|true is of the type bool, expected int64",
                "{'spec':[2]}|[2] is of the type []interface {}, expected map[string]interface{}",
                "{'name':'a'}|name: Invalid value: \"a\": no",
                "{'age':3}|age: Invalid value: 3: no"
            })
    void errorsShowTheValue(String object, String error) throws IOException {
        var version = CustomResourceDefinitionVersion.stored(tree(DEFINITION));

        assertThat(
                        new CustomResourceStrategy(version, new SettledParts(), () -> 0)
                                .validate(tree(object)))
                .singleElement()
                .asString()
                .endsWith(error);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{}|{'status':'a'}|0",
                "{}|{'status':1}|1",
                "{}|{'set':[]}|1",
                "{'spec':{'oars':-1}}|{'spec':{'oars':-1},'status':'a'}|0",
                "{'spec':{},'set':[1,1]}|{'spec':{},'set':[1,1,2]}|0",
                "{'spec':{},'set':[1]}|{'spec':{},'set':[1,1]}|1"
            })
    void anObjectFromBeforeAStricterSchemaCanBeUpdated(String old, String next, int errors)
            throws IOException {
        String definition =
                """
                {'spec':{'group':'a.b','names':{'plural':'boats','kind':'Boat'},'versions':[{
                  'name':'v1','storage':true,
                  'subresources':{'status':{},'scale':{'specReplicasPath':'.spec.oars'}},
                  'schema':{'openAPIV3Schema':{'type':'object','required':['spec'],'properties':{
                    'status':{'type':'string'},
                    'set':{'type':'array','x-kubernetes-list-type':'set'}}}}}]}}
                """;
        var version = CustomResourceDefinitionVersion.stored(tree(definition));
        var strategy = new CustomResourceStrategy(version, new SettledParts(), () -> 0);

        assertThat(strategy.validateReplacement(tree(next), tree(old))).hasSize(errors);
    }

    private static ObjectNode tree(String json) throws IOException {
        return JsonText.parseStored(SingleQuotedJson.bytes(json));
    }
}
