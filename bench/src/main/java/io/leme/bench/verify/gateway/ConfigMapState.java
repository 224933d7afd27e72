package io.leme.bench.verify.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.bench.verify.recording.RecordedHistory;
import java.util.Map;
import java.util.stream.Collectors;

/// One version of a config map.
///
/// @param value unique to the write that has stored it
/// @param color its label, by which some watches select
record ConfigMapState(String name, long version, String value, String color) {
    static final String STORED = "/registry/configmaps/" + ConfigMapClient.NAMESPACE + "/";

    static ObjectRevisions<ConfigMapState> stored(RecordedHistory history) {
        return new ObjectRevisions<>(history, STORED, ConfigMapState::of);
    }

    ConfigMapState at(long otherVersion) {
        return new ConfigMapState(name, otherVersion, value, color);
    }

    /// As a gateway has served it.
    static ConfigMapState of(JsonNode object) {
        return of(object, object.at("/metadata/resourceVersion").asLong());
    }

    static ConfigMapState of(JsonNode object, long version) {
        return new ConfigMapState(
                object.at("/metadata/name").asText(),
                version,
                object.at("/data/value").asText(),
                object.at("/metadata/labels/color").asText());
    }

    /// The items of a list, by name.
    static Map<String, ConfigMapState> itemsOf(JsonNode list) {
        return list.path("items")
                .valueStream()
                .map(ConfigMapState::of)
                .collect(Collectors.toMap(ConfigMapState::name, each -> each));
    }
}
