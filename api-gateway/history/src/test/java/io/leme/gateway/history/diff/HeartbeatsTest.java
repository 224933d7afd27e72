package io.leme.gateway.history.diff;

import static io.leme.gateway.history.diff.DiffSamples.object;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.GroupVersionKind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeartbeatsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    coordination.k8s.io | Lease | true | spec: {holderIdentity: a, renewTime: #}
                    coordination.k8s.io | Lease | false | spec: {holderIdentity: #, renewTime: #}
                    coordination.k8s.io | Lease | false | spec: {holderIdentity: a}
                    example.com | Lease | false | spec: {renewTime: #}
                    '' | Node | true | status: {conditions: [{type: A, lastHeartbeatTime: #}]}
                    '' | Node | false | status: {conditions: [{type: A, status: #}]}
                    '' | Event | true | count: #, lastTimestamp: #
                    '' | Event | false | count: #, message: #
                    events.k8s.io | Event | true | series: {count: #, lastObservedTime: #}
                    """)
    void onlyRenewalsAreHeartbeats(String group, String kind, boolean expected, String fields) {
        assertThat(
                        Heartbeats.isHeartbeat(
                                new GroupVersionKind(group, "v1", kind),
                                object(fields.replace('#', '1')),
                                object(fields.replace('#', '2'))))
                .isEqualTo(expected);
    }

    @Test
    void aNewLeaderIsNoHeartbeat() {
        var kind = new GroupVersionKind("", "v1", "ConfigMap");

        assertThat(Heartbeats.isHeartbeat(kind, lock("a", 1), lock("a", 2))).isTrue();
        assertThat(Heartbeats.isHeartbeat(kind, lock("a", 1), lock("b", 2))).isFalse();
        assertThat(Heartbeats.isHeartbeat(kind, lock("a", 1), lock("a", 2).put("immutable", true)))
                .isFalse();
        assertThat(Heartbeats.isHeartbeat(kind, null, lock("a", 1))).isFalse();
    }

    private static ObjectNode lock(String holder, int time) {
        ObjectNode object = object("");
        String record = object("").put("holderIdentity", holder).put("renewTime", time).toString();
        object.putObject("metadata")
                .putObject("annotations")
                .put(Heartbeats.LEADER_ANNOTATION, record);
        return object;
    }
}
