package io.leme.machinery.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.codec.schema.SharedSchemas;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.option.FieldValidation;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Objects inside of others: whole ones say their apiVersion and kind, and those that only have
/// metadata do not.
class EmbeddedObjectsTest {
    private final ObjectDecoder decoder =
            new ObjectDecoder(new KindSchemas(SharedSchemas.BUILT_IN));

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "apps|v1|StatefulSet|{'spec':{'volumeClaimTemplates':[{%s,'spec':{}}]}}|",
                "policy|v1|Eviction|{'deleteOptions':{%s,'gracePeriodSeconds':1}}|",
                "apps|v1|ControllerRevision|{'data':{%s,'spec':{}},'revision':1}|",
                "''|v1|PodTemplate|{'template':{%s}}|template",
                "batch|v1|CronJob|{'spec':{'jobTemplate':{%s}}}|spec.jobTemplate",
                "resource.k8s.io|v1|ResourceClaimTemplate|{'spec':{%s}}|spec",
                "''|v1|Pod|{'spec':{'volumes':[{'ephemeral':{'volumeClaimTemplate':{%s}}}]}}"
                        + "|spec.volumes[0].ephemeral.volumeClaimTemplate"
            })
    void wholeObjectsInsideOfOthersSayWhatTheyAre(
            String group, String version, String kind, String body, @Nullable String unknown) {
        String text = body.formatted("'apiVersion':'v1','kind':'Thing'").replace('\'', '"');

        DecodedObject decoded =
                decoder.decode(
                        BodyFormat.JSON,
                        text.getBytes(StandardCharsets.UTF_8),
                        new GroupVersionKind(group, version, kind),
                        FieldValidation.WARN);

        if (unknown == null) {
            assertThat(decoded.warnings()).isEmpty();
            assertThat(decoded.object().toString())
                    .contains("\"apiVersion\":\"v1\",\"kind\":\"Thing\"");
        } else {
            assertThat(decoded.warnings())
                    .containsExactlyInAnyOrder(
                            "unknown field \"" + unknown + ".apiVersion\"",
                            "unknown field \"" + unknown + ".kind\"");
        }
    }

    @Test
    void theKindOfAnObjectInsideOfAnotherIsAText() {
        byte[] body =
                "{\"spec\":{\"volumeClaimTemplates\":[{\"kind\":5}]}}"
                        .getBytes(StandardCharsets.UTF_8);

        assertThatThrownBy(() ->
                        decoder.decode(
                                BodyFormat.JSON,
                                body,
                                new GroupVersionKind("apps", "v1", "StatefulSet"),
                                FieldValidation.WARN))
                .hasMessageEndingWith(
                        "json: cannot unmarshal number into Go struct field "
                                + "PersistentVolumeClaim.spec.volumeClaimTemplates.kind "
                                + "of type string");
    }
}
