package io.leme.gateway.history.store;

import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.telemetry.StoreCallMetrics;
import io.leme.machinery.meta.GroupResource;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// The dependencies of the resource `stores`.
///
/// @param root the prefix of all keys, with its slash
/// @param catalog the resources that clients are served
/// @param usage the bytes of the objects of each resource and namespace
/// @param clock wall time, since clients compute rates from it
public record StoreSources(
        List<ServedStore> stores,
        String root,
        Supplier<ResourceCatalog> catalog,
        Supplier<Map<GroupResource, Map<String, Long>>> usage,
        StoreCallMetrics calls,
        InstantSource clock,
        LongSupplier nanoTime) {}
