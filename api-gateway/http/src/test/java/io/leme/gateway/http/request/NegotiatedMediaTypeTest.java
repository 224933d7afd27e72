package io.leme.gateway.http.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.gateway.http.request.NegotiatedMediaType.ResponseKind;
import io.leme.machinery.codec.BodyFormat;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NegotiatedMediaTypeTest {
    private static final String KUBECTL_GET =
            "application/json;as=Table;v=v1;g=meta.k8s.io,"
                    + "application/json;as=Table;v=v1beta1;g=meta.k8s.io,application/json";

    @Test
    void kubectlGetIsAnsweredWithATable() {
        assertThat(NegotiatedMediaType.negotiate(KUBECTL_GET, ResponseKind.LIST, false))
                .isEqualTo(
                        new NegotiatedMediaType(BodyFormat.JSON, new Representation.Table("v1")));
    }

    @Test
    void whatHasNoMetadataIsNeverATable() {
        assertThat(NegotiatedMediaType.negotiate(KUBECTL_GET, ResponseKind.NO_METADATA, false))
                .isEqualTo(new NegotiatedMediaType(BodyFormat.JSON, new Representation.Plain()));
        assertNotAcceptable(
                "application/json;as=Table;v=v1;g=meta.k8s.io", ResponseKind.NO_METADATA);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "*/*",
                "application/*",
                "application/json",
                "application/vnd.kubernetes.protobuf,application/json",
                "text/html, */*;q=0.1",
                "application/json;charset=utf-8"
            })
    void whoeverAcceptsJsonGetsJson(String header) {
        assertThat(NegotiatedMediaType.negotiate(header, ResponseKind.OBJECT, false).encoding())
                .isEqualTo(BodyFormat.JSON);
    }

    @Test
    void protobufIsForWhatHasMessages() {
        String typed = "application/vnd.kubernetes.protobuf,application/json";
        String table = "application/vnd.kubernetes.protobuf;as=Table;g=meta.k8s.io;v=v1," + typed;

        assertThat(NegotiatedMediaType.negotiate(typed, ResponseKind.STREAM, true).encoding())
                .isEqualTo(BodyFormat.PROTOBUF);
        assertThat(NegotiatedMediaType.negotiate(table, ResponseKind.LIST, true))
                .isEqualTo(
                        new NegotiatedMediaType(BodyFormat.PROTOBUF, new Representation.Plain()));
        assertThat(NegotiatedMediaType.negotiate("*/*", ResponseKind.OBJECT, true).encoding())
                .isEqualTo(BodyFormat.JSON);
    }

    @Test
    void theClientsPreferenceDecides() {
        String header = "application/json;q=0.5,application/yaml";

        assertThat(NegotiatedMediaType.negotiate(header, ResponseKind.OBJECT, false).encoding())
                .isEqualTo(BodyFormat.YAML);
    }

    @Test
    void metadataAloneComesAsWhatWasAskedFor() {
        String one = "application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1";
        String many = "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1";

        assertThat(NegotiatedMediaType.negotiate(one, ResponseKind.STREAM, false).representation())
                .isEqualTo(new Representation.Metadata("v1"));
        assertThat(NegotiatedMediaType.negotiate(many, ResponseKind.LIST, false).representation())
                .isEqualTo(new Representation.Metadata("v1"));
        assertNotAcceptable(one, ResponseKind.LIST);
        assertNotAcceptable(many, ResponseKind.OBJECT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"application/*", "image/png", "text/*,application/toml"})
    void builtInKindsNeedATypeThatIsOffered(String header) {
        assertThatThrownBy(() -> NegotiatedMediaType.negotiate(header, ResponseKind.OBJECT, true))
                .hasMessageStartingWith("406: Not Acceptable");
    }

    @Test
    void nothingElseIsAcceptable() {
        assertNotAcceptable("application/xml", ResponseKind.OBJECT);
        assertNotAcceptable("application/json;q=0", ResponseKind.OBJECT);
        assertNotAcceptable("application/yaml", ResponseKind.STREAM);
    }

    private static void assertNotAcceptable(String header, ResponseKind shape) {
        assertThatThrownBy(() -> NegotiatedMediaType.negotiate(header, shape, false))
                .isInstanceOfSatisfying(
                        ApiException.class,
                        e -> assertThat(e.is(StatusReason.NOT_ACCEPTABLE)).isTrue())
                .hasMessageStartingWith("only the following media types are accepted: application/")
                .hasMessageEndingWith("protobuf");
    }
}
