package io.leme.store.follow;

import io.leme.common.net.ConnectionFailure;
import io.leme.wire.rpc.Member;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Looks for clients that still use the source, in the metrics of its members. etcd does not tell
/// its connections, so only clients with a watch or a keep-alive stream are found.
record SourceClients(Replica replica) {
    private static final Pattern CALLS =
            Pattern.compile(
                    "grpc_server_(started|handled)_total\\{.*"
                            + "grpc_method=\"(?:Watch|LeaseKeepAlive)\".*} (\\S+)");

    List<String> warnings(List<Member> members) {
        // The advertised URLs may not be reachable from here.
        List<URI> urls =
                replica.settings.endpoints().size() == members.size()
                        ? replica.settings.endpoints()
                        : members.stream()
                                .flatMap(member -> member.getClientURLsList().stream().limit(1))
                                .map(URI::create)
                                .toList();
        List<String> warnings = new ArrayList<>();
        // Without the standby's own watch.
        long streams = -1;
        for (URI url : urls) {
            try {
                // The lower of two counts, because each forwarded renewal is a stream for a moment.
                long first = streamsAt(url);
                streams += first > 0 ? Math.min(first, streamsAt(url)) : 0;
            } catch (IOException failure) {
                warnings.add(
                        "cannot read "
                                + url
                                + "/metrics, so clients of that member are not counted: "
                                + ConnectionFailure.describe(failure));
            }
        }
        if (streams > 0) {
            warnings.add(
                    "clients are still connected to the source (watch and keep-alive streams: "
                            + streams
                            + "). They would read stale data, and their leases would expire");
        }
        return warnings;
    }

    private long streamsAt(URI url) throws IOException {
        return openStreams(replica.parts.network().metrics(url, Replica.TIMEOUT));
    }

    static long openStreams(String metrics) {
        return metrics.lines()
                .map(CALLS::matcher)
                .filter(Matcher::matches)
                .mapToLong(line ->
                        Math.round(Double.parseDouble(line.group(2)))
                                * (line.group(1).equals("started") ? 1 : -1))
                .sum();
    }
}
