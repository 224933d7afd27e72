package io.leme.launcher.cluster;

import io.leme.gateway.fault.FaultInjector;
import io.leme.gateway.fault.FaultRules;
import io.leme.gateway.http.RequestInterceptor;
import io.leme.gateway.inprocess.ServedApi;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.memory.MemoryResource;
import io.leme.gateway.server.ApiExtension;
import io.leme.gateway.server.GatewayServer;
import io.leme.gateway.server.snapshot.ResetParticipant;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/// The group `simulation.leme.io`, by which tests control the cluster, as an extension of a
/// gateway.
public final class SimulationApi implements ApiExtension {
    private final Resource faultRules;

    private final FaultInjector faults;

    SimulationApi(ServedApi api, InstantSource clock) {
        var rules = new FaultRules(clock, System::nanoTime);
        faults = new FaultInjector(rules, api.catalog(), api.decoder());
        faultRules = new MemoryResource<>(rules, clock, new SecureRandom());
    }

    /// Lets a gateway without simulated nodes serve the group, and returns when it is ready.
    public static void servedBy(GatewayServer gateway) throws IOException, InterruptedException {
        InstantSource clock = InstantSource.system();
        gateway.serve(clock, api -> new SimulationApi(api, clock));
    }

    @Override
    public Optional<ResetParticipant> resetParticipant() {
        return Optional.of(ResetParticipant.NONE);
    }

    @Override
    public List<Resource> resources() {
        return List.of(faultRules);
    }

    @Override
    public Optional<RequestInterceptor> interceptor() {
        return Optional.of(faults);
    }
}
