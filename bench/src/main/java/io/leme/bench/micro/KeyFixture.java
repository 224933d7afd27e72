package io.leme.bench.micro;

import io.leme.common.lifecycle.Closer;
import io.leme.gateway.audit.AuditTrail;
import io.leme.gateway.authn.AuthenticationResult;
import io.leme.gateway.authz.PrivilegedGroupAuthorizer;
import io.leme.gateway.config.RequestLimits;
import io.leme.gateway.flow.FlowControl;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.filter.HandlerChain;
import io.leme.gateway.http.filter.KeptDecisions;
import io.leme.gateway.http.filter.RequestDeadlineFilter;
import io.leme.gateway.http.filter.RuleFreshness;
import io.leme.gateway.keys.KeyApi;
import io.leme.gateway.keys.grpc.Gateways;
import io.leme.gateway.keys.space.KeyFilters;
import io.leme.gateway.keys.space.KeyLimits;
import io.leme.gateway.keys.space.SpaceContext;
import io.leme.gateway.keys.store.KeyCalls;
import io.leme.gateway.storage.etcd.GrpcSpaceWatches;
import io.leme.gateway.telemetry.RequestMetrics;
import io.leme.machinery.codec.ProtobufWriter;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.release.Features;
import io.leme.machinery.workqueue.WorkGate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/// The gateway's filters and key spaces, on an [EchoStore]. Every caller is one user, who may do
/// everything.
final class KeyFixture {
    final KeyApi.Port keys;

    KeyFixture(Closer closer) throws InterruptedException {
        var parts = new GatewayParts(Set.of("Namespace"), closer);
        var store = EchoStore.start(closer);
        var context =
                new SpaceContext(
                        new KeyCalls(store, true, WorkGate.NONE, parts.memory),
                        new GrpcSpaceWatches(store),
                        "/registry",
                        () -> parts.catalog,
                        new KeyLimits(),
                        () -> 0,
                        System::nanoTime,
                        new Random(1));
        var metrics = new RequestMetrics(System::nanoTime);
        HandlerChain.Parts access = access(parts, metrics, closer);
        var writer = new ProtobufWriter(parts.schemas.builtIn());
        var chains =
                new KeyFilters.Chains(
                        access.authenticator(),
                        each ->
                                HandlerChain.around(
                                        each,
                                        access,
                                        metrics,
                                        writer,
                                        Features.STANDARD,
                                        Optional.empty()),
                        each -> HandlerChain.authenticated(each, access, writer),
                        each -> HandlerChain.recheck(each, access, Features.STANDARD));
        keys =
                closer.add(new KeyApi(context, false, _ -> {}))
                        .before(
                                _ -> Reply.text(Reply.OK, ""),
                                chains,
                                new Gateways("", List::of, () -> ""),
                                () -> true,
                                Optional.of(
                                        new KeptDecisions(
                                                access,
                                                Features.STANDARD,
                                                metrics,
                                                () -> 0,
                                                System::nanoTime)),
                                each -> each);
    }

    private static HandlerChain.Parts access(
            GatewayParts parts, RequestMetrics metrics, Closer closer) {
        RequestLimits limits = RequestLimits.STANDARD;
        var user = User.authenticated("bench", "", List.of());
        return new HandlerChain.Parts(
                _ -> new AuthenticationResult.Known(user),
                PrivilegedGroupAuthorizer.ALWAYS_ALLOW,
                closer.add(
                        new RuleFreshness(
                                () -> true, Duration.ZERO, System::nanoTime, System.nanoTime())),
                new FlowControl(
                        limits.seats(),
                        limits.seatWait(),
                        parts.memory.totalBytes(),
                        metrics.flows()),
                AuditTrail.NONE,
                closer.add(new RequestDeadlineFilter(limits, System::nanoTime)),
                InstantSource.system());
    }
}
