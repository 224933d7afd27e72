package io.leme.gateway.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.gateway.kind.GatewayWrites;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.storage.ReadVersion;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.WriteOptions;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

class ObjectBytesQuotaTest extends QuotaFixture {
    @Test
    void objectsOfAllKindsAreChargedForTheirBytesAndTheirGrowth() {
        quota("{'hard':{'leme.io/object-bytes':'10Ki'},'scopes':['BestEffort']}");
        String map = "{'metadata':{'name':'%s'},'data':{'k':'%s'}}";
        var name = new NamespacedName(NAMESPACE, "m");
        Resource maps = resource("configmaps");
        create("configmaps", map.formatted("m", "x".repeat(6000)), WriteOptions.DEFAULT);

        assertThatThrownBy(() ->
                        create(
                                "secrets",
                                map.formatted("s", "eHh4".repeat(1500)),
                                WriteOptions.DEFAULT))
                .hasMessageContaining("exceeded quota: q, requested: leme.io/object-bytes=");
        assertThatThrownBy(() ->
                        GatewayWrites.edit(
                                maps,
                                name,
                                "",
                                each -> each.withObject("/data").put("l", "x".repeat(6000))))
                .hasMessageContaining("exceeded quota");

        GatewayWrites.edit(maps, name, "", each -> each.remove("data"));
        reconciler.recalculate(NAMESPACE);
        reconciler.recalculate(NAMESPACE);
        assertThat(used().path("leme.io/object-bytes").asLong())
                .isEqualTo(
                        maps.get(name, "").jsonLength()
                                + resource("services")
                                        .stored()
                                        .bytesIn(NAMESPACE, new ReadVersion.MostRecent()));
        create("secrets", map.formatted("s", "eHh4".repeat(1500)), WriteOptions.DEFAULT);
    }

    @Test
    void aStatusGrowsUpToTwiceTheLimitOfBytes() {
        quota("{'hard':{'leme.io/object-bytes':'10Ki'}}");
        pod("a", "{}");
        pod("b", "{}");
        BiConsumer<String, Integer> report =
                (pod, bytes) ->
                        GatewayWrites.edit(
                                resource("pods"),
                                new NamespacedName(NAMESPACE, pod),
                                "status",
                                each ->
                                        each.withObject("/status")
                                                .put("message", "x".repeat(bytes)));

        report.accept("a", 12_000);

        assertThatThrownBy(() -> report.accept("b", 12_000)).hasMessageContaining("exceeded quota");
        assertThatThrownBy(() -> pod("c", "{}")).hasMessageContaining("exceeded quota");
    }

    @Test
    void eventsAreChargedForTheirBytesOnly() {
        quota("{'hard':{'leme.io/object-bytes':'10Ki','count/events':'0'}}");
        String event =
                "{'metadata':{'name':'%s'},'involvedObject':{'namespace':'default'},"
                        + "'message':'%s'}";
        create("events", event.formatted("a", "x".repeat(6000)), WriteOptions.DEFAULT);
        reconciler.recalculate(NAMESPACE);
        reconciler.recalculate(NAMESPACE);

        assertThat(used().path("leme.io/object-bytes").asLong()).isBetween(6000L, 9000L);
        assertThatThrownBy(() ->
                        create(
                                "events",
                                event.formatted("b", "x".repeat(6000)),
                                WriteOptions.DEFAULT))
                .hasMessageContaining("exceeded quota: q, requested: leme.io/object-bytes=");
    }
}
