package io.leme.gateway.telemetry;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/// The metrics `process_*`, with the names that all clients of Prometheus give them.
final class ProcessGauges {
    private static final Path STATUS = Path.of("/proc/self/status");

    private ProcessGauges() {}

    static void register(MetricFamilies families) {
        registerStartTime(families);
        if (Files.isReadable(STATUS)) {
            families.observe(
                    "process_resident_memory_bytes", "Resident memory.", () -> bytes("VmRSS:"));
            families.observe(
                    "process_virtual_memory_bytes", "Virtual memory.", () -> bytes("VmSize:"));
        }
        if (ManagementFactory.getOperatingSystemMXBean()
                instanceof UnixOperatingSystemMXBean system) {
            families.observeCounts(
                    "process_cpu_seconds_total",
                    "User and system time of the processors.",
                    series -> series.call(MetricFamilies.seconds(system.getProcessCpuTime())));
            families.observe(
                    "process_open_fds",
                    "Open file descriptors.",
                    system::getOpenFileDescriptorCount);
            families.observe(
                    "process_max_fds",
                    "Limit of open file descriptors.",
                    system::getMaxFileDescriptorCount);
        }
    }

    static void registerStartTime(MetricFamilies families) {
        families.observe(
                "process_start_time_seconds",
                "Start of the process, since the epoch.",
                () -> ManagementFactory.getRuntimeMXBean().getStartTime() / 1000.0);
    }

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
}
