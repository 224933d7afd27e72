package io.leme.controllers.config;

import io.leme.machinery.apiclient.AggregatedApis;
import io.leme.machinery.meta.release.Features;

/// The services that the gateway provides to the components besides its API.
///
/// @param features the emulated release and its gates
public record GatewayFacilities(
        Features features, AggregatedApis aggregated, DeviceMatcher devices) {}
