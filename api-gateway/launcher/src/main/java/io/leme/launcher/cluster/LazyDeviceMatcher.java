package io.leme.launcher.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.controllers.config.DeviceMatcher;
import io.leme.gateway.cel.DeviceSelectors;
import org.jspecify.annotations.Nullable;

/// Evaluates selectors with the gateway's CEL, whose classes are loaded by the first call.
final class LazyDeviceMatcher implements DeviceMatcher {
    private @Nullable DeviceSelectors selectors;

    @Override
    public boolean matches(String expression, String driver, JsonNode device) {
        return selectors().matches(expression, driver, device);
    }

    private synchronized DeviceSelectors selectors() {
        if (selectors == null) {
            selectors = new DeviceSelectors(System::nanoTime);
        }
        return selectors;
    }
}
