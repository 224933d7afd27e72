package io.leme.common.process;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleSupplier;

/// A metric of the operating system about this process, with the name that all Prometheus clients
/// give it.
public record ProcessMetric(String name, String help, DoubleSupplier value) {
    public static final ProcessMetric START_TIME =
            new ProcessMetric(
                    "process_start_time_seconds",
                    "Start time of the process since unix epoch in seconds.",
                    () -> ManagementFactory.getRuntimeMXBean().getStartTime() / 1000.0);

    private static final Path STATUS = Path.of("/proc/self/status");

    /// The metrics that this system provides.
    public static List<ProcessMetric> all() {
        List<ProcessMetric> all = new ArrayList<>(List.of(START_TIME));
        all.add(memory("process_resident_memory_bytes", "Resident", "VmRSS:"));
        all.add(memory("process_virtual_memory_bytes", "Virtual", "VmSize:"));
        if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean os) {
            all.add(
                    new ProcessMetric(
                            "process_cpu_seconds_total",
                            "Total user and system CPU time spent in seconds.",
                            () -> os.getProcessCpuTime() / 1e9));
            all.add(
                    new ProcessMetric(
                            "process_open_fds",
                            "Number of open file descriptors.",
                            os::getOpenFileDescriptorCount));
            all.add(
                    new ProcessMetric(
                            "process_max_fds",
                            "Maximum number of open file descriptors.",
                            os::getMaxFileDescriptorCount));
        }
        return all;
    }

    public boolean isCounter() {
        return name.endsWith("_total");
    }

    private static ProcessMetric memory(String name, String kind, String row) {
        return new ProcessMetric(name, kind + " memory size in bytes.", () -> bytes(row));
    }

    /// NaN on systems without `/proc`.
    private static double bytes(String row) {
        try {
            return Files.readAllLines(STATUS, StandardCharsets.ISO_8859_1).stream()
                    .filter(line -> line.startsWith(row))
                    .mapToDouble(line -> 1024.0 * Long.parseLong(line.replaceAll("\\D", "")))
                    .findFirst()
                    .orElse(Double.NaN);
        } catch (IOException _) {
            return Double.NaN;
        }
    }

    /// The limit of this process, if the system has one.
    public static long maxFileDescriptors() {
        long limit =
                ManagementFactory.getOperatingSystemMXBean()
                                instanceof UnixOperatingSystemMXBean system
                        ? system.getMaxFileDescriptorCount()
                        : 0;
        return limit > 0 ? limit : Long.MAX_VALUE;
    }
}
