package io.leme.gateway.controller;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.EngineFixture;
import io.leme.gateway.kind.GatewayWrites;
import io.leme.gateway.kind.SystemObjectsBootstrap;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.storage.keyed.HeapKeySpace;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.option.ListOptions;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class EventTtlControllerTest {
    private static final Instant START = Instant.parse("2026-11-23T00:00:00Z");

    private final HeapKeySpace keys = new HeapKeySpace();
    private final ResourceCatalog catalog = EngineFixture.builtInCatalog(keys::objectStore, START);
    private final Resource events =
            catalog.find(new GroupVersionResource("", "v1", "events")).orElseThrow();

    @Test
    void eventsGoAnHourAfterTheyWereLastTold() {
        new SystemObjectsBootstrap(catalog).run();
        create("old", START);
        create("told-again", START.plus(Duration.ofMinutes(30)));
        create("to-come", START.plus(Duration.ofDays(9)));

        sweepAt(START.plus(Duration.ofMinutes(59)));
        assertThat(names()).containsExactly("old", "to-come", "told-again");

        sweepAt(START.plus(Duration.ofMinutes(61)));
        assertThat(names()).containsExactly("told-again");
    }

    @Test
    void aClockThatIsSetAheadExpiresNothing() {
        new SystemObjectsBootstrap(catalog).run();
        create("young", START);
        var time = new AtomicReference<>(START);
        var nanos = new AtomicLong();
        InstantSource steady = EventTtlController.withoutSteps(time::get, time::get, nanos::get);

        time.set(START.plus(Duration.ofDays(1)));
        sweepAt(steady.instant());
        assertThat(names()).containsExactly("young");

        nanos.set(Duration.ofMinutes(61).toNanos());
        sweepAt(steady.instant());
        assertThat(names()).isEmpty();
    }

    private void sweepAt(Instant time) {
        new EventTtlController(catalog, InstantSource.fixed(time), Duration.ofHours(1)).sweep();
    }

    private List<String> names() {
        return events.list("", ListOptions.ALL).items().stream()
                .map(event -> event.meta().name())
                .toList();
    }

    private void create(String name, Instant last) {
        ObjectNode event = JsonNodeFactory.instance.objectNode();
        event.put("kind", "Event").put("apiVersion", "v1").put("lastTimestamp", last.toString());
        event.putObject("metadata").put("name", name);
        event.putObject("involvedObject").put("namespace", "default");
        GatewayWrites.create(events, "default", event);
    }
}
