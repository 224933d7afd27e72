package io.leme.machinery.codec;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.machinery.meta.GroupVersionKind;
import org.junit.jupiter.api.Test;

/// The forms of a message that protobuf allows and Go's encoder does not write.
class ProtobufReaderTest {
    private static final int METADATA = 1;
    private static final int SPEC = 2;
    private static final int NAME = 1;
    private static final int NAMESPACE = 3;
    private static final int LABELS = 11;
    private static final int FINALIZERS = 14;
    private static final int SECURITY_CONTEXT = 14;
    private static final int GROUPS = 4;

    @Test
    void thePartsOfAMessageAreMerged() {
        String first = field(NAME, "a") + field(NAMESPACE, "n") + field(FINALIZERS, "f");
        String second = field(FINALIZERS, "g") + field(NAME, "b");

        assertThat(pod(field(METADATA, first) + field(METADATA, second)))
                .isEqualTo("{'metadata':{'name':'b','namespace':'n','finalizers':['f','g']}}");
    }

    @Test
    void theLastValueCountsAlsoIfItIsZero() {
        assertThat(pod(field(METADATA, field(NAME, "a") + field(NAME, ""))))
                .isEqualTo("{'metadata':{}}");
    }

    @Test
    void numbersMayBePacked() {
        String groups = field(GROUPS, "\1\0") + (char) (GROUPS << 3) + "\3";

        assertThat(pod(field(SPEC, field(SECURITY_CONTEXT, groups))))
                .isEqualTo("{'spec':{'securityContext':{'supplementalGroups':[1,0,3]}}}");
    }

    @Test
    void anEntryOfAMapMayLackItsKeyOrItsValue() {
        String labels = field(LABELS, field(1, "k")) + field(LABELS, field(2, "v"));

        assertThat(pod(field(METADATA, labels)))
                .isEqualTo("{'metadata':{'labels':{'k':'','':'v'}}}");
    }

    @Test
    void aFieldThatReachesBeyondItsMessageIsRefused() {
        assertThatThrownBy(() -> pod(field(METADATA, "\12\5a") + field(SPEC, field(3, "Never"))))
                .hasMessageContaining("proto: ");
    }

    private static String field(int number, String bytes) {
        return "" + (char) (number << 3 | 2) + (char) bytes.length() + bytes;
    }

    private static String pod(String message) {
        byte[] body = ("k8s\0" + field(2, message)).getBytes(ISO_8859_1);
        return new ProtobufReader(SampleObjects.SCHEMAS)
                .readAs(body, new GroupVersionKind("", "v1", "Pod"))
                .toString()
                .replace('"', '\'');
    }
}
