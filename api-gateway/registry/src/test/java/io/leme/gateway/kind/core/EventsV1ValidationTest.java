package io.leme.gateway.kind.core;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.EngineFixture;
import io.leme.gateway.kind.GatewayWrites;
import io.leme.gateway.registry.Resource;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupVersionResource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The expectations are the answers of kube-apiserver 1.36 to the same events.
class EventsV1ValidationTest extends EngineFixture {
    private static final String REPORTED =
            "'type':'Normal','action':'a','reportingController':'x.y/z','reportingInstance':'i',"
                    + "'eventTime':'2026-08-11T19:37:19.103000Z'";

    private final Resource newEvents =
            catalog.find(new GroupVersionResource("events.k8s.io", "v1", "events")).orElseThrow();

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "'type':'Normal'|eventTime: Required value",
                "'note':'n'|[eventTime: Required value, type: Invalid value: \"\": has invalid"
                        + " value: ]",
                REPORTED
                        + ",'series':{'count':1}|[series.count: Invalid value: \"\": should be at"
                        + " least 2, series.lastObservedTime: Required value]",
                REPORTED
                        + ",'deprecatedFirstTimestamp':'2026-08-11T19:37:19Z','deprecatedCount':2,"
                        + "'deprecatedSource':{'component':'c'}|[firstTimestamp: Invalid value:"
                        + " \"\": needs to be unset, count: Invalid value: \"\": needs to be unset,"
                        + " source: Invalid value: \"\": needs to be unset]"
            })
    void aNewEventIsInvalid(String fields, String errors) {
        assertRefused(422, "Event \"e\" is invalid: " + errors, () -> write(fields));
    }

    @Test
    void anEventCanOnlyBeCounted() {
        ObjectNode event = write(REPORTED).copy();
        event.set("series", tree("{'count':2,'lastObservedTime':'2026-08-11T19:37:20.000000Z'}"));
        ObjectNode counted = replace(event);

        assertThat(counted.at("/series/count").asInt()).isEqualTo(2);
        counted.put("note", "n").put("reportingController", "x.y/a");
        assertRefused(
                422,
                "Event \"e\" is invalid: [message: Invalid value: \"n\": field is immutable,"
                        + " reportingController: Invalid value: \"x.y/a\": field is immutable]",
                () -> replace(counted));
    }

    private ObjectNode replace(ObjectNode event) {
        return GatewayWrites.update(newEvents, name("default", "e"), "", event.deepCopy()).copy();
    }

    private ApiObject write(String fields) {
        return GatewayWrites.create(
                newEvents,
                "default",
                tree(
                        "{'apiVersion':'events.k8s.io/v1','kind':'Event','metadata':{'name':'e'},"
                                + "'regarding':{'kind':'Pod','namespace':'default','name':'p'},"
                                + "'reason':'r',"
                                + fields
                                + "}"));
    }
}
