package io.leme.gateway.http.connect;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.session.ProcessStreams;
import io.leme.machinery.meta.option.PodLogOptions;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/// The containers on simulated nodes. All methods may throw an [ApiException].
public interface ContainerSimulation {
    /// Any thread may close the stream, which ends a read that follows the log.
    InputStream log(ObjectNode pod, String container, PodLogOptions options);

    boolean isRunning(ObjectNode pod, String container);

    /// @return the exit code
    int exec(ObjectNode pod, String container, List<String> command, ProcessStreams streams)
            throws IOException, InterruptedException;

    void attach(ObjectNode pod, String container, ProcessStreams streams)
            throws IOException, InterruptedException;

    /// The program on this machine to which a port of a pod leads; empty if [#connect] answers.
    default Optional<InetSocketAddress> program(ObjectNode pod, int port) {
        return Optional.empty();
    }

    /// Connects to a port of a pod.
    ///
    /// @return the replies for a method and a path; empty if nothing listens there now
    Optional<BiFunction<String, String, Reply.Full>> connect(ObjectNode pod, int port);
}
