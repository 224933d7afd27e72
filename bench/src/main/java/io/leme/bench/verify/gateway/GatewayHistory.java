package io.leme.bench.verify.gateway;

import io.leme.bench.verify.gateway.TightenedRule.RuleProbe;
import io.leme.bench.verify.gateway.TightenedRule.Tightening;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// The requests, responses and committed changes of a round.
public record GatewayHistory(
        Committed committed,
        List<ConfigMapCall> calls,
        List<ListAndWatch> watches,
        List<Tightening> tightenings,
        List<RuleProbe> probes) {
    /// The limits of the quota.
    public static final int MAX_PODS = 5;

    public static final int MAX_CPUS = 8;

    /// The changes in the store, in the order of their revisions.
    ///
    /// @param services with their addresses and node ports
    /// @param pods with the processors that they request
    public record Committed(
            List<StoredChange<ConfigMapState>> configMaps,
            List<StoredChange<Set<String>>> services,
            List<StoredChange<Integer>> pods) {}

    /// Writes a line for each record.
    public void write(Path file) throws IOException {
        Files.write(
                file,
                Stream.of(
                                committed.configMaps(),
                                committed.services(),
                                committed.pods(),
                                calls,
                                watches,
                                tightenings,
                                probes)
                        .flatMap(List::stream)
                        .map(Object::toString)
                        .toList());
    }
}
