package io.leme.bench.cost;

import io.leme.testbed.cluster.ProcFiles;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Reads the counters that Linux keeps for the threads of the members. It covers the threads that
/// existed when it was created. One that has exited keeps the values that were read last.
final class MemberThreads {
    private final Map<Path, Cause> threads = new HashMap<>();
    private final Map<String, String> lastTexts = new HashMap<>();

    MemberThreads(List<Long> processIds) {
        for (long id : processIds) {
            for (Path thread : ProcFiles.list(id + "/task")) {
                threads.put(thread, Cause.ofThread(ProcFiles.read(thread + "/comm").strip()));
            }
        }
    }

    long runNanos(Cause cause) {
        return threads.entrySet().stream()
                .filter(thread -> thread.getValue() == cause)
                .map(thread -> read(thread.getKey() + "/schedstat"))
                .mapToLong(text -> text.isEmpty() ? 0 : Long.parseLong(text.split(" ")[0]))
                .sum();
    }

    /// The sum of a field of their files `status`.
    double sum(String field) {
        return threads.keySet().stream()
                .mapToDouble(thread -> ProcFiles.number(read(thread + "/status"), field))
                .sum();
    }

    private String read(String file) {
        return lastTexts.merge(
                file, ProcFiles.read(file), (last, now) -> now.isEmpty() ? last : now);
    }
}
