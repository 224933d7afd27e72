package io.leme.bench.gateway;

import io.leme.common.lifecycle.Closer;
import io.leme.testbed.cluster.ServerSource;
import io.leme.testbed.http.HttpConnections;
import io.leme.testbed.http.HttpConnector;
import io.leme.testbed.http.HttpProtocol;
import io.leme.testbed.load.Phases;
import io.leme.testbed.report.ResultCollector;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Scenarios, servers, sizes and times of a run of `leme bench gateway`.
///
/// @param scenarios run in this order
/// @param servers take turns in each round; the first is compared with the others
/// @param directory for temporary files
public record GatewayPlan(
        List<GatewayScenario> scenarios,
        List<ServerSource> servers,
        Path directory,
        Client client,
        Sizes sizes,
        Times times) {
    /// @param connections of all loads but `list` and `watch`
    /// @param streams requests in flight on each connection
    public record Client(HttpProtocol protocol, int connections, int streams) {
        public Client {
            if (connections < 1 || streams < 1) {
                throw new IllegalArgumentException("--connections and --streams must be positive");
            }
            if (protocol == HttpProtocol.HTTP_1_1 && streams > 1) {
                throw new IllegalArgumentException(
                        "a connection of HTTP/1.1 has one request in flight, not " + streams);
            }
        }

        HttpConnections open(HttpConnector connector) throws IOException, InterruptedException {
            return connector.open(connections, streams).reconnecting(connector);
        }
    }

    /// @param pods that exist when pods are read, updated and listed
    /// @param watchers of one namespace
    /// @param watchedWrites writes per second that every watcher receives
    public record Sizes(int pods, int watchers, double watchedWrites) {
        public Sizes {
            if (pods < 1 || watchers < 1 || !(watchedWrites > 0)) {
                throw new IllegalArgumentException(
                        "--pods, --watchers and --watched-writes must be positive");
            }
        }
    }

    /// @param rounds measurements of each scenario
    /// @param warmUp load before the first measurement
    /// @param ramp load before each measurement
    /// @param measure length of each measurement
    /// @param cold lengths of the scenario `cold`, which has no rounds
    public record Times(
            int rounds, Duration warmUp, Duration ramp, Duration measure, ColdTimes cold) {
        public Times {
            if (rounds < 1 || warmUp.isNegative() || ramp.isNegative() || !measure.isPositive()) {
                throw new IllegalArgumentException(
                        "at least one round is required, with a measurement longer than 0");
            }
        }

        public Phases phases() {
            return new Phases(ramp, measure);
        }
    }

    /// @param driverWarmUp load on a server that does nothing, before the start
    /// @param step length of the creations, reads and renewals, before and after the mixed load
    /// @param mixed length of the mixed load
    public record ColdTimes(Duration driverWarmUp, Duration step, Duration mixed) {
        public static final ColdTimes DEFAULT =
                new ColdTimes(
                        Duration.ofSeconds(15), Duration.ofSeconds(10), Duration.ofSeconds(60));
    }

    public GatewayPlan {
        scenarios = List.copyOf(scenarios);
        servers = List.copyOf(servers);
    }

    /// The scenarios of one group.
    public List<GatewayScenario> scenarios(GatewayScenario.Group group) {
        return scenarios.stream().filter(each -> each.group() == group).toList();
    }

    /// Opens all servers, and a session with each.
    ///
    /// @param closer ends them
    List<LoadSession> openSessions(Closer closer, ResultCollector results)
            throws IOException, InterruptedException {
        List<LoadSession> sessions = new ArrayList<>();
        for (ServerSource source : servers) {
            sessions.add(closer.add(LoadSession.open(closer.add(source.open()), client, results)));
        }
        return sessions;
    }
}
