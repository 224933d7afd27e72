package io.leme.bench;

import io.leme.bench.cluster.DataDirectory;
import io.leme.bench.cluster.ServerProgram;
import io.leme.bench.cost.CostRun;
import io.leme.bench.cost.CostRun.Column;
import io.leme.bench.report.Spread;
import io.leme.bench.report.TextTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Runs `leme bench cost`: counts that repeat on a noisy machine, where times do not.
@Command(
        name = "cost",
        description = {
            "Starts three members with TLS, and prints what one lone put costs them together,"
                    + " through the leader and through a follower. Needs Linux, and strace for the"
                    + " system calls. Bytes to the device are those of the whole machine."
        },
        mixinStandardHelpOptions = true)
final class CostCommand implements Callable<Integer> {
    private static final int MAX_VALUE_BYTES = 1_500_000;

    @Option(names = "--puts", description = "puts for each column (${DEFAULT-VALUE})")
    private int puts = 800;

    @Option(
            names = "--value-sizes",
            split = ",",
            paramLabel = "BYTES",
            defaultValue = "3000,30000",
            description = "sizes of the values (${DEFAULT-VALUE})")
    private List<Integer> valueSizes = List.of();

    @Option(names = "--java-opts", description = "more JVM options for the members")
    private String javaOptions = "";

    @Option(
            names = "--directory",
            defaultValue = "${sys:java.io.tmpdir}",
            description = "parent directory for the members' data (${DEFAULT-VALUE})")
    private Path directory = Path.of(".");

    @Override
    public Integer call() throws IOException, InterruptedException, GeneralSecurityException {
        if (puts < 1
                || valueSizes.stream().anyMatch(bytes -> bytes < 1 || bytes > MAX_VALUE_BYTES)) {
            throw new IllegalArgumentException(
                    "at least one put is required, with 1 to " + MAX_VALUE_BYTES + " bytes");
        }
        if (!Files.exists(Path.of("/proc/vmstat"))) {
            throw new IOException("the counts come from /proc, which this system lacks");
        }
        Path root = DataDirectory.create(directory).toAbsolutePath();
        try {
            print(
                    CostRun.measure(
                            valueSizes,
                            puts,
                            ServerProgram.javaOptions(javaOptions),
                            root,
                            System.err::println));
        } finally {
            DataDirectory.delete(root);
        }
        return 0;
    }

    private static void print(List<Column> columns) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(row("for each put", columns.stream().map(Column::heading)));
        for (String label : columns.getFirst().figures().keySet()) {
            rows.add(
                    row(
                            label,
                            columns.stream()
                                    .map(column ->
                                            Spread.format(
                                                    column.figures()
                                                            .getOrDefault(label, Double.NaN)))));
        }
        System.out.println(MachineDescription.describe());
        System.out.print(TextTable.layOut(rows));
    }

    private static List<String> row(String label, Stream<String> cells) {
        return Stream.concat(Stream.of(label), cells).toList();
    }
}
