package io.leme.gateway.history.store;

import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.telemetry.StoreCallMetrics;
import java.time.InstantSource;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// The dependencies of the resource `stores`.
///
/// @param root the prefix of all keys, with its slash
/// @param catalog the resources that clients are served
/// @param clock wall time, since clients compute rates from it
public record StoreSources(
        List<ServedStore> stores,
        String root,
        Supplier<ResourceCatalog> catalog,
        StoreCallMetrics calls,
        InstantSource clock,
        LongSupplier nanoTime) {}
