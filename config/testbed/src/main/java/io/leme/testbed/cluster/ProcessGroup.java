package io.leme.testbed.cluster;

import io.leme.testbed.report.Figure;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/// Processes whose resource usage is reported together. One that has exited uses nothing, like all
/// on a system without `/proc`.
public interface ProcessGroup {
    /// This process.
    ProcessGroup DRIVER = () -> List.of(ProcessHandle.current().pid());

    /// Empty if they are unknown.
    List<Long> processIds();

    default double cpuSeconds() {
        return processIds().stream()
                .mapToDouble(id -> ProcFiles.cpuSeconds(ProcFiles.read(id + "/stat")))
                .sum();
    }

    /// The time and the CPU time of the start of processes that have just become ready.
    default Map<Figure, Double> readySince(long startNanos) {
        double millis = (System.nanoTime() - startNanos) / 1e6;
        return Map.of(Figure.READY, millis, Figure.READY_CPU, cpuSeconds());
    }

    /// The resident memory of each process.
    default LongStream residentBytes() {
        return bytes("VmRSS");
    }

    default long largestResidentBytes() {
        return residentBytes().max().orElse(0);
    }

    /// The sum of the peaks of all processes.
    default long peakResidentBytes() {
        return bytes("VmHWM").sum();
    }

    private LongStream bytes(String field) {
        return processIds().stream()
                .mapToLong(id -> ProcFiles.number(ProcFiles.read(id + "/status"), field) * 1024);
    }
}
