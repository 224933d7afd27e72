package io.leme.launcher.cluster;

import io.leme.gateway.server.snapshot.ResetParticipant;
import io.leme.simulation.ClusterComponents;
import io.leme.simulation.node.stream.SimulatedContainers;
import io.leme.simulation.node.stream.shell.WrittenFiles;
import java.time.Duration;

/// Lets the simulated components and the files of their containers take part in resets.
record SimulationReset(ClusterComponents components, SimulatedContainers containers)
        implements ResetParticipant {
    @Override
    public boolean isIdle() {
        return components.isIdle();
    }

    @Override
    public Saved save() {
        WrittenFiles.Saved files = containers.saveFiles();
        return new Saved(files.bytes(), files.restore());
    }

    @Override
    public boolean pause(Duration bound) throws InterruptedException {
        return components.pause(bound);
    }

    @Override
    public void resume() {
        components.resume();
    }
}
