package io.leme.simulation.config;

import io.leme.machinery.apiclient.AggregatedApis;
import io.leme.machinery.meta.release.Features;
import io.leme.machinery.meta.status.ApiErrors;

/// The services that the gateway provides to the components besides its API.
///
/// @param features the emulated release and its gates
public record GatewayFacilities(
        Features features, AggregatedApis aggregated, DeviceMatcher devices) {
    /// The newest release, without aggregated servers and without CEL.
    public static GatewayFacilities none() {
        return new GatewayFacilities(
                Features.STANDARD,
                AggregatedApis.NONE,
                (_, _, _) -> {
                    throw ApiErrors.internal("there is no evaluator for CEL");
                });
    }
}
