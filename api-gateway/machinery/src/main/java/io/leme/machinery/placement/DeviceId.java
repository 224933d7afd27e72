package io.leme.machinery.placement;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.apiclient.KubeObject;

/// Names a device of dynamic resource allocation.
public record DeviceId(String driver, String pool, String device) {
    /// @param result an entry of the results of an allocation
    public static DeviceId of(JsonNode result) {
        return new DeviceId(
                result.path("driver").asText(),
                result.path("pool").asText(),
                result.path("device").asText());
    }

    /// @param device an entry of `spec.devices` of the slice
    public static DeviceId of(KubeObject slice, JsonNode device) {
        return new DeviceId(
                slice.spec().path("driver").asText(),
                slice.spec().at("/pool/name").asText(),
                device.path("name").asText());
    }

    /// The [#poolId] of the devices of a ResourceSlice.
    public static String poolOf(KubeObject slice) {
        return of(slice, slice.spec()).poolId();
    }

    public String poolId() {
        return driver + "/" + pool;
    }

    @Override
    public String toString() {
        return poolId() + "/" + device;
    }
}
