package io.leme.gateway.registry.generic;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.kind.EngineFixture;
import io.leme.gateway.registry.RequestContext;
import io.leme.machinery.meta.status.ApiException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ObjectMetaValidationTest extends EngineFixture {
    private static final String OWNER =
            "'apiVersion':'v1','kind':'Secret','name':'o','controller':true";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "'finalizers':['a b'] | metadata.finalizers: Invalid value: \"a b\": name part"
                        + " must",
                "'labels':{'a/b/c':''} | metadata.labels: Invalid value: \"a/b/c\": a valid"
                        + " label key",
                "'finalizers':['orphan','foregroundDeletion'] | metadata.finalizers: Invalid value:"
                        + " [\"orphan\",\"foregroundDeletion\"]: finalizer orphan and"
                        + " foregroundDeletion cannot be both set",
                "'labels':{'/b':''} | metadata.labels: Invalid value: \"/b\": prefix part must be"
                        + " non-empty",
                "'annotations':{'a b':''} | metadata.annotations: Invalid value: \"a b\": name"
                        + " part",
                "'generateName':'A-' | metadata.generateName: Invalid value: \"A-\": a lowercase",
                "'ownerReferences':[{}] | metadata.ownerReferences[0].apiVersion: Required value:"
                        + " must not be empty"
            })
    void badMetadataIsToldWithItsField(String metadata, String told) {
        assertThat(told("{'metadata':{'name':'a'," + metadata + "}}"))
                .anySatisfy(each -> assertThat(each).startsWith(told.strip()));
    }

    @Test
    void annotationsMayHaveAnyCaseAndTogetherAQuarterOfAMebibyte() {
        String text = "{'metadata':{'name':'a','annotations':{'Key.Of/Some-One':'%s'}}}";
        int room = 256 * 1024 - "Key.Of/Some-One".length();

        assertThat(told(text.formatted("x".repeat(room)))).isEmpty();
        assertThat(told(text.formatted("x".repeat(room + 1))))
                .containsExactly(
                        "metadata.annotations: Too long: may not be more than 262144 bytes");
    }

    @Test
    void anObjectHasOneController() {
        String owners =
                "{'metadata':{'name':'a','ownerReferences':[{%s,'uid':'1'},{%s,'uid':'2'}]}}";

        assertThat(told(owners.formatted(OWNER, OWNER)))
                .singleElement()
                .asString()
                .startsWith("metadata.ownerReferences: Invalid value: [{\"apiVersion\":\"v1\",")
                .endsWith(
                        "Only one reference can have Controller set to true. Found \"true\" in"
                                + " references for Secret/o and Secret/o");
        assertThat(told(owners.formatted(OWNER, OWNER.replace("true", "false")))).isEmpty();
    }

    @Test
    void anEventOwnsNothing() {
        assertThat(
                        told(
                                "{'metadata':{'name':'a','ownerReferences':[{'apiVersion':'v1',"
                                        + "'kind':'Event','name':'e','uid':'1'}]}}"))
                .singleElement()
                .asString()
                .endsWith("/v1, Kind=Event is disallowed from being an owner");
    }

    private List<String> told(String object) {
        try {
            configMaps.create(RequestContext.GATEWAY, "default", tree(object), DRY_RUN);
            return List.of();
        } catch (ApiException refused) {
            return refused.status().details().causes().stream()
                    .map(cause -> cause.field() + ": " + cause.message())
                    .toList();
        }
    }
}
