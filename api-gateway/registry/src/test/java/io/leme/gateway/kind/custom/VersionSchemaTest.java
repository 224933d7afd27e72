package io.leme.gateway.kind.custom;

import static io.leme.machinery.codec.syntax.SingleQuotedJson.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.codec.text.SettledParts;
import io.leme.machinery.meta.NamespacedName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VersionSchemaTest {
    private static final String VERSION =
            """
            {'schema':{'openAPIV3Schema':{'properties':{
              'a':{},'n':{'nullable':true},'o':{'properties':{'d':{'default':1}}},
              'm':{'additionalProperties':{'properties':{'a':{}}}},
              'e':{'x-kubernetes-embedded-resource':true,
                   'properties':{'metadata':{'type':'object'}}},
              'l':{'x-kubernetes-preserve-unknown-fields':true,
                   'items':{'default':{},'properties':{'o':{}}}}}}}}
            """;

    /// @param read empty if it is the stored object
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    'a':1,'n':null,'o':{'d':2},'m':{'k':{'a':1}} |
                    'e':{'kind':'K','metadata':{'name':'n'}}     |
                    'l':[{'x':{'y':null}}]                       |
                    'a':1,'x':1                                  | 'a':1
                    'a':null,'n':null                            | 'n':null
                    'o':{}                                       | 'o':{'d':1}
                    'o':{'d':null}                               | 'o':{'d':1}
                    'm':{'k':{'x':1},'j':null}                   | 'm':{'k':{}}
                    'e':{'kind':'K','x':1}                       | 'e':{'kind':'K'}
                    'l':[null,{'x':1,'o':{'x':1}}]               | 'l':[{},{'x':1,'o':{}}]
                    """)
    void anObjectIsScannedOnceAndParsedOnlyIfItChanges(String fields, String read)
            throws IOException {
        var schema =
                new VersionSchema(
                        new CustomResourceDefinitionVersion(
                                MissingNode.getInstance(), JsonText.parseStored(bytes(VERSION))),
                        new SettledParts());
        List<String> work = new ArrayList<>();
        var counted =
                new ApiObject.Completion() {
                    @Override
                    public boolean isComplete(byte[] text) {
                        work.add("scan");
                        return schema.isComplete(text);
                    }

                    @Override
                    public boolean complete(ObjectNode tree) {
                        work.add("parse");
                        return schema.complete(tree);
                    }
                };
        ApiObject stored = object(fields);

        ApiObject served = stored.completed(counted);

        assertThat(stored.completed(counted)).isSameAs(served);
        assertThat(served.tree()).isEqualTo(object(read == null ? fields : read).tree());
        assertThat(work).isEqualTo(read == null ? List.of("scan") : List.of("scan", "parse"));
    }

    private static ApiObject object(String fields) throws IOException {
        return ApiObject.stored(
                new NamespacedName("", "a"),
                bytes("{'kind':'A','apiVersion':'a.b/v1','metadata':{'name':'a'}," + fields + "}"),
                1);
    }
}
