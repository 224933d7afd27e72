package io.leme.bench.scale;

import io.leme.bench.cluster.DataDirectory;
import io.leme.bench.cluster.LocalGateway;
import io.leme.bench.cluster.ProcessUsage;
import io.leme.bench.gateway.RunningServer;
import io.leme.bench.http.ApiEndpoint;
import io.leme.bench.http.KubeconfigFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The API server of a run: a `leme up` of its own, or one that runs already.
public sealed interface ScaleServer extends AutoCloseable {
    /// With the credentials of an administrator.
    ApiEndpoint endpoint() throws IOException;

    /// Empty if they are not known.
    List<Long> processIds();

    @Override
    void close() throws IOException;

    /// The processor time of all its processes.
    default double cpuSeconds() {
        return ProcessUsage.cpuSeconds(processIds());
    }

    /// A server that keeps the objects of the run.
    record Foreign(RunningServer server) implements ScaleServer {
        @Override
        public ApiEndpoint endpoint() {
            return server.endpoint();
        }

        @Override
        public List<Long> processIds() {
            return server.processIds();
        }

        @Override
        public void close() {}
    }

    /// Closing it ends the process and deletes its data.
    final class Own implements ScaleServer {
        private final Path directory;
        private final List<String> javaOptions;
        private LocalGateway process;

        private Own(Path directory, List<String> javaOptions)
                throws IOException, InterruptedException {
            this.directory = directory;
            this.javaOptions = List.copyOf(javaOptions);
            this.process = LocalGateway.startWithStore(directory, javaOptions);
        }

        /// @param parent of the directory for its data
        public static Own start(Path parent, List<String> javaOptions)
                throws IOException, InterruptedException {
            Path directory = DataDirectory.create(parent);
            try {
                return new Own(directory, javaOptions);
            } catch (IOException | InterruptedException | RuntimeException e) {
                DataDirectory.delete(directory);
                throw e;
            }
        }

        void stop() throws IOException {
            process.close();
            // A new one is the sign that the next process serves requests.
            Files.deleteIfExists(process.kubeconfig());
        }

        void startAgain() throws IOException, InterruptedException {
            process = LocalGateway.startWithStore(directory, javaOptions);
        }

        /// Empty while the process runs.
        Optional<String> lastWords() {
            return process.isAlive() ? Optional.empty() : Optional.of(process.logTail());
        }

        @Override
        public ApiEndpoint endpoint() throws IOException {
            return KubeconfigFile.read(process.kubeconfig());
        }

        @Override
        public List<Long> processIds() {
            return List.of(process.processId());
        }

        @Override
        public void close() throws IOException {
            process.close();
            DataDirectory.delete(directory);
        }
    }
}
