package io.leme.simulation.network;

import io.leme.machinery.apiclient.KubeObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.util.Optional;

/// Serves connections to the ports of simulated pods.
public interface PodServers {
    /// The program on this machine to which an administrator has sent a port; empty for none.
    Optional<InetSocketAddress> program(KubeObject pod, int port);

    /// Answers a client in the place of a container, and returns when the client has ended.
    ///
    /// @throws IOException also if nothing listens on the port
    void answer(KubeObject pod, int port, InputStream in, OutputStream out) throws IOException;
}
