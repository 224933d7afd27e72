package io.leme.testbed.cluster;

import io.leme.common.lifecycle.Closer;
import java.io.IOException;

/// Starts something that consists of several resources.
public interface Startup<T> {
    /// @param closer receives each resource; the result is responsible for closing it
    T start(Closer closer) throws IOException, InterruptedException;

    /// Runs a startup, and closes its resources if it fails.
    static <T> T run(Startup<T> startup) throws IOException, InterruptedException {
        var closer = new Closer();
        try {
            return startup.start(closer);
        } catch (IOException | InterruptedException | RuntimeException e) {
            closer.close();
            throw e;
        }
    }
}
