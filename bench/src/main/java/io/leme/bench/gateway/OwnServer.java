package io.leme.bench.gateway;

import io.leme.bench.cluster.DataDirectory;
import io.leme.bench.cluster.LocalCluster;
import io.leme.bench.cluster.LocalGateway;
import io.leme.bench.cluster.ServerProgram;
import io.leme.bench.http.ApiEndpoint;
import io.leme.bench.http.KubeconfigFile;
import io.leme.common.lifecycle.Closer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A gateway and a store of one member that a run starts.
///
/// @param javaOptions of the gateway
/// @param storeJavaOptions of a store in a process of its own
/// @param directory contains the data of both
public record OwnServer(
        Layout layout, List<String> javaOptions, List<String> storeJavaOptions, Path directory)
        implements ServerSource {
    /// Its name in the results.
    public static final String NAME = "leme";

    /// The processes, by the command that serves the API.
    public enum Layout {
        /// `leme gateway` and `leme store`.
        GATEWAY,
        /// `leme up`, which has both in one process.
        UP;

        /// @param name `gateway` or `up`
        public static Layout of(String name) {
            return switch (name) {
                case "gateway" -> GATEWAY;
                case "up" -> UP;
                default ->
                        throw new IllegalArgumentException(
                                "--server is gateway or up, not " + name);
            };
        }
    }

    public OwnServer {
        javaOptions = List.copyOf(javaOptions);
        storeJavaOptions = List.copyOf(storeJavaOptions);
    }

    @Override
    public ApiServer open() throws IOException, InterruptedException {
        var closer = new Closer();
        try {
            return start(closer);
        } catch (IOException | InterruptedException | RuntimeException e) {
            closer.close();
            throw e;
        }
    }

    private ApiServer start(Closer closer) throws IOException, InterruptedException {
        Path data = DataDirectory.create(directory);
        closer.add("data directory", () -> DataDirectory.delete(data));
        long start = System.nanoTime();
        List<Long> ids = new ArrayList<>();
        LocalGateway gateway =
                switch (layout) {
                    case UP -> LocalGateway.startWithStore(data, javaOptions);
                    case GATEWAY -> {
                        LocalCluster store =
                                closer.add(
                                        LocalCluster.start(
                                                ServerProgram.leme(storeJavaOptions), 1, data));
                        ids.addAll(store.processIds());
                        yield LocalGateway.start(
                                store.target().endpoints().getFirst(), data, javaOptions);
                    }
                };
        ids.addFirst(closer.add(gateway).processId());
        ApiEndpoint endpoint = KubeconfigFile.read(gateway.kubeconfig()).named(NAME);
        return new StartedServer(endpoint, ids, start, Optional.of(gateway), closer);
    }
}
