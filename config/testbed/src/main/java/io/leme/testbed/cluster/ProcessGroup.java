package io.leme.testbed.cluster;

import java.util.List;
import java.util.stream.LongStream;

/// Processes whose resource usage is reported together.
public interface ProcessGroup {
    /// This process.
    ProcessGroup DRIVER = () -> List.of(ProcessHandle.current().pid());

    /// Empty if they are unknown.
    List<Long> processIds();

    default double cpuSeconds() {
        return processIds().stream().mapToDouble(id -> ProcessUsage.of(id).cpuSeconds()).sum();
    }

    /// The resident memory of each process.
    default LongStream residentBytes() {
        return processIds().stream().mapToLong(id -> ProcessUsage.of(id).residentBytes());
    }

    default long largestResidentBytes() {
        return residentBytes().max().orElse(0);
    }

    /// The sum of the peaks of all processes.
    default long peakResidentBytes() {
        return processIds().stream()
                .mapToLong(id -> ProcFiles.number(ProcFiles.read(id + "/status"), "VmHWM") * 1024)
                .sum();
    }
}
