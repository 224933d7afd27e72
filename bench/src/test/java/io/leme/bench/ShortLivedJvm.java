package io.leme.bench;

import io.leme.fixtures.AotCache;
import io.leme.fixtures.ServerJvm;
import io.leme.testbed.cluster.LocalApiServer;
import java.util.List;
import java.util.stream.Stream;

/// JVM options for servers that run for seconds only: the C2 compiler would use more CPU time than
/// it saves, and most of the rest goes into the start.
public final class ShortLivedJvm {
    private static final AotCache CACHE = AotCache.sharedWithLauncher(LocalApiServer::train);

    private ShortLivedJvm() {}

    /// For the servers of one test.
    public static List<String> options() {
        CACHE.plan(3);
        return Stream.of(List.of("-Xmx256m"), ServerJvm.OPTIONS, CACHE.options())
                .flatMap(List::stream)
                .toList();
    }
}
