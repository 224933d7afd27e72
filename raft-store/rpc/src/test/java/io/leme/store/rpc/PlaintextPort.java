package io.leme.store.rpc;

import io.grpc.netty.NettyServerBuilder;
import io.leme.store.rpc.call.InboundMemory;
import io.leme.store.rpc.http.HttpAccessRules;
import io.leme.store.rpc.http.HttpEndpoints;
import io.leme.store.rpc.http.JsonGateway;
import io.leme.store.rpc.http2.UnaryMethods;
import io.leme.store.rpc.limit.ConnectionLimit;
import io.leme.store.rpc.limit.DirectMemory;
import io.leme.store.rpc.telemetry.CallTraffic;
import io.leme.store.service.maintenance.HealthChecks;
import io.leme.store.telemetry.Metrics;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Builds servers of gRPC behind [PortNegotiator] on a free loopback port, without a member.
final class PlaintextPort {
    private PlaintextPort() {}

    /// No call takes [UnaryFastPath].
    static NettyServerBuilder builder(
            Optional<JsonGateway> gateway,
            InboundMemory.Limits limits,
            ConnectionLimit connections) {
        var traffic = new CallTraffic(new Metrics(), Map.of());
        var none = new UnaryMethods(List.of(), List.of(), traffic);
        return builder(gateway, limits, connections, traffic, none);
    }

    static NettyServerBuilder builder(
            Optional<JsonGateway> gateway,
            InboundMemory.Limits limits,
            ConnectionLimit connections,
            CallTraffic traffic,
            UnaryMethods fast) {
        var health = new HealthChecks(null, null, null, null, null);
        var access = new HttpAccessRules(true, Set.of(), Set.of(), Set.of());
        var negotiator =
                new PortNegotiator(
                        new PortNegotiator.Schemes(true, Optional.empty()),
                        new HttpEndpoints(health, () -> "", null, gateway, access),
                        traffic,
                        fast,
                        limits,
                        connections,
                        DirectMemory.forResponses());
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        return NettyServerBuilder.forAddress(address)
                .directExecutor()
                .protocolNegotiator(negotiator);
    }
}
