package io.leme.bench.verify;

import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The reports of all rounds, and their totals.
///
/// @param conditions what was tested where
public record CampaignReport(String conditions, List<RoundReport> rounds) {
    public CampaignReport {
        rounds = List.copyOf(rounds);
    }

    public boolean passed() {
        return rounds.stream().allMatch(RoundReport::passed);
    }

    /// The number of faults of each kind.
    public SortedMap<String, Long> faultCounts() {
        return rounds.stream()
                .flatMap(round -> round.faults().stream())
                .collect(
                        Collectors.groupingBy(
                                FaultSpan::kind, TreeMap::new, Collectors.counting()));
    }

    public String verdict() {
        List<InjectedAnomaly> anomalies =
                rounds.stream().flatMap(round -> round.anomalies().stream()).toList();
        return String.format(
                Locale.ROOT,
                "%s: %,d answered operations under %,d faults, %d violations, %d of %d injected"
                        + " anomalies detected",
                passed() ? "Passed" : "FAILED",
                rounds.stream().mapToLong(round -> round.operations().answered()).sum(),
                rounds.stream().mapToLong(round -> round.faults().size()).sum(),
                rounds.stream().mapToLong(round -> round.violations().size()).sum(),
                anomalies.stream().filter(InjectedAnomaly::detected).count(),
                anomalies.size());
    }

    public String faultSummary() {
        return faultCounts().entrySet().stream()
                .map(count -> count.getKey() + " " + count.getValue())
                .collect(Collectors.joining(", ", "Faults: ", ""));
    }
}
