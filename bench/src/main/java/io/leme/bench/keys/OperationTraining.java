package io.leme.bench.keys;

import io.leme.bench.gateway.KeyApplication;
import io.leme.bench.keys.KeyClient.Tenant;
import io.leme.testbed.load.Connections;
import io.leme.testbed.load.KeyGenerator;
import io.leme.testbed.load.Target;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;

/// Runs every operation on keys through each API of a gateway that records its AOT cache. Code that
/// is compiled from a profile without them would be deoptimized at the first such request.
public final class OperationTraining {
    private static final int KEYS = 10;

    private OperationTraining() {}

    /// Calls the first gateway of the application.
    ///
    /// @param cycles how often each API gets each operation
    public static void run(KeyApplication application, int cycles) throws Exception {
        Target all = application.gateways();
        var gateway = new Target(all.endpoints().subList(0, 1), all.tls());
        var tenant =
                new Tenant(
                        application.namespace(),
                        application.token(),
                        new KeyGenerator("operations/", KEYS, 0));
        try (var connections = Connections.open(gateway, 1);
                var http = new HttpServers(gateway);
                var threads = Executors.newCachedThreadPool()) {
            var grpc = new GrpcKeyClient(connections, new AtomicLong());
            grpc.fill(tenant, 0, KEYS);
            List<Callable<Boolean>> callers =
                    List.<KeyClient>of(grpc, new JsonKeyClient(http), new RestKeyClient(http))
                            .stream()
                            .map(client ->
                                    new OperationCycle(client, List.of(tenant), (_, _) -> {}))
                            .<Callable<Boolean>>map(cycle -> () -> repeat(cycle, cycles))
                            .toList();
            for (Future<Boolean> caller : threads.invokeAll(callers)) {
                var _ = caller.get();
            }
        }
    }

    private static boolean repeat(OperationCycle cycle, int times) throws Exception {
        for (int i = 0; i < times; i++) {
            cycle.run();
        }
        return true;
    }
}
