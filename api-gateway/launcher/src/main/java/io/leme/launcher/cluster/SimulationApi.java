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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The group `simulation.leme.io`, by which tests control the cluster, as an extension of a
/// gateway.
public final class SimulationApi implements ApiExtension {
    private final List<Resource> resources = new ArrayList<>();

    private final FaultInjector faults;

    private SimulationApi(ServedApi api, InstantSource clock) {
        var rules = new FaultRules();
        faults = new FaultInjector(rules, api.catalog(), api.decoder());
        resources.add(new MemoryResource<>(rules, clock, new SecureRandom()));
    }

    /// Lets a gateway without simulated nodes serve the group, and returns when it is ready.
    public static void servedBy(GatewayServer gateway) throws IOException, InterruptedException {
        InstantSource clock = InstantSource.system();
        gateway.serve(clock, api -> attach(api, clock));
    }

    static SimulationApi attach(ServedApi api, InstantSource clock) {
        return new SimulationApi(api, clock);
    }

    @Override
    public Optional<ResetParticipant> resetParticipant() {
        return Optional.of(ResetParticipant.NONE);
    }

    @Override
    public List<Resource> resources() {
        return List.copyOf(resources);
    }

    @Override
    public Optional<RequestInterceptor> interceptor() {
        return Optional.of(faults);
    }
}
