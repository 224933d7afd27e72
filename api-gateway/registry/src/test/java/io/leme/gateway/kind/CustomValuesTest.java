package io.leme.gateway.kind;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.custom.CustomResourceDefinitionController;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.machinery.codec.BodyFormat;
import io.leme.machinery.codec.ObjectDecoder;
import io.leme.machinery.codec.syntax.SingleQuotedJson;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.option.FieldValidation;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiException;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What becomes of the values of custom kinds. The expectations are the answers of kube-apiserver
/// 1.36 to the same objects.
class CustomValuesTest extends EngineFixture {
    private static final GroupVersionKind KIND =
            new GroupVersionKind("cases.example", "v1", "Value");
    private static final String PROPERTIES =
            """
            'map': {'type': 'object', 'additionalProperties': {'type': 'string'}},
            'nullableMap': {'type': 'object',
              'additionalProperties': {'type': 'string', 'nullable': true}},
            'list': {'type': 'array', 'items': {'type': 'string'}},
            'objects': {'type': 'array',
              'items': {'type': 'object', 'properties': {'a': {'type': 'string'}}}},
            'defaultMap': {'type': 'object',
              'additionalProperties': {'type': 'string', 'default': 'x'}},
            'default': {'type': 'string', 'default': 'd'},
            'nullable': {'type': 'string', 'nullable': true},
            'open': {'type': 'object', 'x-kubernetes-preserve-unknown-fields': true,
              'properties': {'a': {'type': 'object', 'properties': {'b': {'type': 'string'}}}}},
            'steps': {'type': 'array', 'x-kubernetes-preserve-unknown-fields': true,
              'items': {'type': 'object',
                'properties': {'k': {'type': 'object', 'properties': {'z': {'type': 'string'}}}}}},
            'port': {'type': 'string', 'x-kubernetes-int-or-string': true},
            'inner': {'type': 'object', 'x-kubernetes-embedded-resource': true,
              'properties': {'a': {'type': 'object'}}},
            'openInner': {'type': 'object', 'x-kubernetes-embedded-resource': true,
              'x-kubernetes-preserve-unknown-fields': true},
            'number': {'type': 'integer'}
            """;

    private final AtomicReference<ResourceCatalog> current = new AtomicReference<>(catalog);
    private CustomResourceDefinitionController controller;

    @BeforeEach
    void define() {
        create(
                resource("apiextensions.k8s.io", "customresourcedefinitions"),
                "{'metadata':{'name':'values.cases.example'},'spec':{'group':'cases.example',"
                        + "'scope':'Namespaced','names':{'kind':'Value','plural':'values',"
                        + "'singular':'value','listKind':'ValueList'},'versions':[{'name':'v1',"
                        + "'served':true,'storage':true,'schema':{'openAPIV3Schema':{"
                        + "'type':'object','properties':{'spec':{'type':'object','properties':{"
                        + PROPERTIES
                        + "}}}}}}]}}");
        controller = serveCustomKinds(current::set);
    }

    @AfterEach
    void stop() {
        controller.close();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "'nullable':null|'nullable':null,'default':'d'",
                "'number':null|'default':'d'",
                "'default':null|'default':'d'",
                "'objects':[{'a':null}]|'objects':[{}],'default':'d'",
                "'nullableMap':{'a':null}|'nullableMap':{'a':null},'default':'d'",
                "'map':{'a':null,'b':'1'}|'map':{'b':'1'},'default':'d'",
                "'defaultMap':{'a':null}|'defaultMap':{'a':'x'},'default':'d'",
                "'open':{'x':null,'a':{'b':'1','c':2}}"
                        + "|'open':{'x':null,'a':{'b':'1'}},'default':'d'",
                "'number':3.0|'number':3,'default':'d'",
                "'steps':[{'q':1,'k':{'z':'1','y':2}}]"
                        + "|'steps':[{'q':1,'k':{'z':'1'}}],'default':'d'",
                "'port':5|'port':5,'default':'d'",
                "'port':'5'|'port':'5','default':'d'",
                "'unknown':1|'default':'d'"
            })
    void valuesAreFittedToTheSchema(String spec, String stored) {
        assertThat(write(spec).path("spec")).isEqualTo(tree("{" + stored + "}"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "'list':['a',null]|spec.list[1]: Invalid value: \"null\": spec.list[1] in body"
                        + " must be of type string: \"null\"",
                "'map':[]|spec.map: Invalid value: \"array\": spec.map in body must be of type"
                        + " object: \"array\"",
                "'list':{}|spec.list: Invalid value: \"object\": spec.list in body must be of type"
                        + " array: \"object\"",
                "'objects':['x']|spec.objects[0]: Invalid value: \"string\": spec.objects[0] in"
                        + " body must be of type object: \"string\"",
                "'number':'3'|spec.number: Invalid value: \"string\": spec.number in body must be"
                        + " of type integer: \"string\""
            })
    void aValueOfAnotherTypeIsInvalid(String spec, String message) {
        assertThat(refusal(spec)).contains(message);
    }

    private String refusal(String spec) {
        try {
            return "stored: " + write(spec);
        } catch (ApiException refused) {
            assertThat(refused.status().code()).isEqualTo(422);
            return refused.status().message();
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "inner|'a':{'x':1},'b':1|'a':{}",
                "inner|'metadata':{'name':'n','x':1}|'metadata':{'name':'n'}",
                "openInner|'metadata':{'x':1},'b':{'c':0}|'metadata':{},'b':{'c':0}"
            })
    void embeddedResourcesArePruned(String field, String written, String stored) {
        String type = "{'apiVersion':'v1','kind':'Any',";

        assertThat(write("'" + field + "':" + type + written + "}").at("/spec/" + field))
                .isEqualTo(tree(type + stored + "}"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "'apiVersion':'cases.example/v1'|Object 'Kind' is missing",
                "'kind':'Value'|the API version in the data () does not match",
                "'apiVersion':'cases.example/v1','kind':'Other'|must be Value"
            })
    void anObjectNamesItsType(String type, String message) {
        assertThatThrownBy(() -> write(type, "")).hasMessageContaining(message);
    }

    private ObjectNode write(String spec) {
        return write("'apiVersion':'cases.example/v1','kind':'Value'", spec);
    }

    private ObjectNode write(String type, String spec) {
        String body = "{" + type + ",'metadata':{'name':'a'},'spec':{" + spec + "}}";
        ObjectNode object =
                new ObjectDecoder(served.dependencies().schemas())
                        .decode(
                                BodyFormat.JSON,
                                SingleQuotedJson.bytes(body),
                                KIND,
                                FieldValidation.IGNORE)
                        .object();
        return current.get()
                .find(new GroupVersionResource("cases.example", "v1", "values"))
                .orElseThrow()
                .create(RequestContext.GATEWAY, "default", object, WriteOptions.DEFAULT)
                .tree();
    }
}
