package io.leme.bench.verify.store;

import io.leme.wire.rpc.CompactionResponse;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/// The requests, responses and revisions that were recorded on one cluster.
///
/// @param base all keys before the clients began
/// @param commits the revisions after the base, in order
/// @param kvCalls puts, ranges and deletions as transactions of one request, and transactions
/// @param compactions with their revisions
record History(
        RangeResponse base,
        List<Commit> commits,
        List<Call<TxnRequest, TxnResponse>> kvCalls,
        List<Call<Long, CompactionResponse>> compactions,
        List<WatchRecord> watches,
        List<LeaseLife> leases) {

    History {
        commits = List.copyOf(commits);
        kvCalls = List.copyOf(kvCalls);
        compactions = List.copyOf(compactions);
        watches = List.copyOf(watches);
        leases = List.copyOf(leases);
    }

    long baseRevision() {
        return base.getHeader().getRevision();
    }

    long lastRevision() {
        return baseRevision() + commits.size();
    }

    Commit commit(long revision) {
        return commits.get(Math.toIntExact(revision - baseRevision() - 1));
    }

    /// The commits that have events.
    List<Commit> changes() {
        return commits.stream().filter(commit -> !commit.events().isEmpty()).toList();
    }

    /// The highest revision that a compaction may have reached by that time.
    long compactedBy(long nanos) {
        return compactions.stream()
                .filter(call -> call.invoked() - nanos < 0)
                .mapToLong(Call::request)
                .max()
                .orElse(0);
    }

    History withCommits(List<Commit> others) {
        return new History(base, others, kvCalls, compactions, watches, leases);
    }

    History withKvCalls(List<Call<TxnRequest, TxnResponse>> others) {
        return new History(base, commits, others, compactions, watches, leases);
    }

    History withWatches(List<WatchRecord> others) {
        return new History(base, commits, kvCalls, compactions, others, leases);
    }

    History withLeases(List<LeaseLife> others) {
        return new History(base, commits, kvCalls, compactions, watches, others);
    }

    /// Writes revisions and calls in the order of time, for whoever looks into a violation.
    ///
    /// @param originNanos the time 0 of the file
    void write(Path file, long originNanos) throws IOException {
        Stream<Map.Entry<Long, Object>> lines =
                Stream.concat(
                        changes().stream().map(commit -> Map.entry(commit.receivedNanos(), commit)),
                        Stream.concat(kvCalls.stream(), compactions.stream())
                                .map(call -> Map.entry(call.invoked(), call)));
        try (Writer out = Files.newBufferedWriter(file)) {
            for (Map.Entry<Long, Object> line : lines.sorted(Map.Entry.comparingByKey()).toList()) {
                double seconds = (line.getKey() - originNanos) / 1e9;
                out.write(
                        String.format(
                                Locale.ROOT,
                                "%.4f %s%n",
                                seconds,
                                MessageText.of(line.getValue())));
            }
        }
    }
}
