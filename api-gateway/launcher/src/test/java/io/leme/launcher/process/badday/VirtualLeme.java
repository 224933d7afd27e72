package io.leme.launcher.process.badday;

import static io.leme.fixtures.Eventually.eventually;

import io.leme.common.lifecycle.Closer;
import io.leme.controllers.ControllerSet;
import io.leme.controllers.config.GatewayFacilities;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informers;
import io.leme.controllers.scheduler.Scheduler;
import io.leme.gateway.config.ReleaseSettings;
import io.leme.gateway.inprocess.ServedApi;
import io.leme.launcher.process.DefaultSettings;
import io.leme.launcher.process.TestGateway;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiTransport;
import io.leme.machinery.clock.ClusterClock;
import io.leme.machinery.meta.BuiltInController;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.release.Features;
import io.leme.machinery.meta.release.RuntimeConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/// A gateway and the controllers for real nodes in this process. Their clock moves only while they
/// are idle, and their writes have no rate limit.
final class VirtualLeme implements StoryCluster {
    private static final User ADMIN = User.authenticated(USER, "", List.of(User.MASTERS));

    private final Instant start = Instant.now();
    private final AtomicLong nanos = new AtomicLong();
    private final ClusterClock clock =
            new ClusterClock(() -> start.plusNanos(nanos.get()), nanos::get);
    private final ServedApi api;
    private final ControllerContext controllers;

    VirtualLeme(Path folder, Closer closer) throws IOException {
        var served = new CompletableFuture<ServedApi>();
        var release = new ReleaseSettings(Features.of(RELEASE), RuntimeConfig.STANDARD);
        closer.add(
                TestGateway.start(
                        folder, DefaultSettings.api(false, release), clock, served::complete));
        this.api = served.join();
        var informers = closer.add(new Informers(api.open(ADMIN, ""), api.memory()::addResident));
        var gateway =
                new GatewayFacilities(
                        api.features(),
                        api.aggregated(),
                        (_, _, _) -> {
                            throw new AssertionError("no story has devices");
                        });
        var shared = new ControllerContext.Shared(api, informers, clock, new Random(), gateway);
        this.controllers = closer.add(new ControllerContext(shared, "kube-controller-manager"));
        controllers.run(context ->
                ControllerSet.standard(/* disableForceDetachOnTimeout= */ true)
                        .register(context, EnumSet.allOf(BuiltInController.class)));
        closer.add(controllers.newComponent("kube-scheduler")).run(Scheduler::register);
    }

    @Override
    public ApiTransport api() {
        return api.open(ADMIN, "story");
    }

    /// The clock waits until the controllers have seen its writes.
    @Override
    public ApiClient client() {
        return controllers.client(ADMIN);
    }

    @Override
    public Instant instant() {
        return clock.instant();
    }

    @Override
    public void tick() throws InterruptedException {
        controllers.awaitWrites();
        eventually(clock::isIdle);
        nanos.addAndGet(Duration.ofSeconds(1).toNanos());
        clock.runDueTimers();
        eventually(clock::isIdle);
    }
}
