package io.leme.bench.compare;

import io.leme.testbed.cluster.LocalCluster;
import io.leme.testbed.cluster.ProcessGroup;
import io.leme.testbed.load.Target;
import io.leme.testbed.report.Figure;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// The running servers of a contender: members of a store, or machines of `leme up`.
public interface ServerGroup extends ProcessGroup {
    /// Where the application that is measured connects.
    Target target();

    /// That of another application, which has keys of its own if the servers have namespaces.
    default Target neighbourTarget() {
        return target();
    }

    /// Changes the round trip between any two members.
    void setRoundTrip(Duration roundTrip);

    /// Time and CPU time until all served.
    Map<Figure, Double> startFigures();

    default int size() {
        return target().endpoints().size();
    }

    record OfMembers(LocalCluster cluster) implements ServerGroup {
        @Override
        public Target target() {
            return cluster.target();
        }

        @Override
        public void setRoundTrip(Duration roundTrip) {
            cluster.setRoundTrip(roundTrip);
        }

        @Override
        public Map<Figure, Double> startFigures() {
            return cluster.startFigures();
        }

        @Override
        public List<Long> processIds() {
            return cluster.processIds();
        }
    }
}
