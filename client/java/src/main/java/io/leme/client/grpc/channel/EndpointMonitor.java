package io.leme.client.grpc.channel;

import io.leme.client.grpc.channel.OutlierDetection.EndpointStanding;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Probes the members, and takes calls away from those that [OutlierDetection] names. Runs on the
/// timer thread.
///
/// It probes at every check while a member is suspected, at every second check while a call is open
/// or a member is avoided, and otherwise not at all.
final class EndpointMonitor {
    static final long CHECK_INTERVAL_MILLIS = 500;

    private static final Logger LOG = LoggerFactory.getLogger(EndpointMonitor.class);

    private final List<EndpointChannel> members;
    private final LongSupplier nanoTime;
    private final OutlierDetection outliers;
    private ReadProbe probe = ReadProbe.STANDARD;
    private boolean justProbed;
    private volatile boolean requestFailed;

    EndpointMonitor(List<EndpointChannel> members, LongSupplier nanoTime) {
        this.members = members;
        this.nanoTime = nanoTime;
        this.outliers = new OutlierDetection(members.size());
    }

    /// Causes a round of probes, because checks don't see requests that fail at once. Any thread.
    void onUnavailable() {
        requestFailed = true;
    }

    void check() {
        long now = nanoTime.getAsLong();
        List<EndpointStanding> standings =
                members.stream().map(member -> outliers.judge(member.index(), now)).toList();
        // Before any call is ended, so that it continues on a member in use.
        members.forEach(this::publish);
        for (EndpointChannel member : members) {
            enforce(standings.get(member.index()), member.calls());
        }
        boolean suspected = requestFailed || outliers.hasSuspect(now);
        boolean needed =
                members.stream().anyMatch(each -> each.isAvoided() || !each.calls().isEmpty());
        justProbed = suspected || (needed && !justProbed);
        if (justProbed) {
            requestFailed = false;
            chooseProbe(suspected);
            probeAll();
        }
    }

    private void publish(EndpointChannel member) {
        boolean avoided = outliers.isAvoided(member.index());
        if (avoided && !member.isAvoided()) {
            LOG.warn("{} does not keep up with the other members, and is avoided", member);
        } else if (!avoided && member.isAvoided()) {
            LOG.info("{} is used again", member);
        }
        member.setAvoided(avoided);
    }

    private static void enforce(EndpointStanding standing, OpenCalls calls) {
        calls.countCheck();
        if (standing == EndpointStanding.SLOW || standing == EndpointStanding.STALLED) {
            calls.moveStreams();
        }
        if (standing == EndpointStanding.STALLED) {
            calls.abandonRequests();
        }
    }

    /// Takes the key of a late read, because a member whose disk hangs may still find the standard
    /// key in memory. Keeps it while a member that could return is in doubt.
    private void chooseProbe(boolean suspected) {
        Optional<ReadProbe> late =
                members.stream()
                        .flatMap(member -> member.calls().probeForLateRead().stream())
                        .findFirst();
        boolean mayReturn =
                members.stream().anyMatch(each -> each.isAvoided() && each.looksReachable());
        probe = late.orElse(suspected || mayReturn ? probe : ReadProbe.STANDARD);
    }

    private void probeAll() {
        ProbeRound round = outliers.startRound(nanoTime.getAsLong());
        for (EndpointChannel member : members) {
            if (!member.looksReachable()) {
                member.reconnect(EndpointPool.RECONNECT_ONE_INTERVAL);
            }
            probe.send(
                    member.channel(),
                    ending -> round.end(member.index(), ending, nanoTime.getAsLong()));
        }
    }
}
