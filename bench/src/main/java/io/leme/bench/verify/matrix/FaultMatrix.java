package io.leme.bench.verify.matrix;

import io.leme.bench.cluster.DataDirectory;
import io.leme.client.error.StoreException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Consumer;

/// Runs the cells one after the other, on the same servers for as long as these are whole.
public record FaultMatrix(MatrixPlan plan, Consumer<String> progress) {
    private record Cell(MatrixFault fault, VictimRole role) {
        @Override
        public String toString() {
            return fault + "-" + role;
        }
    }

    public MatrixReport run(List<MatrixFault> faults, List<VictimRole> roles)
            throws IOException, InterruptedException {
        var report = new MatrixReport();
        var cells = new ArrayDeque<Cell>();
        for (MatrixFault fault : faults) {
            fault.obstacle(plan)
                    .ifPresentOrElse(
                            obstacle -> report.leaveOut(fault, obstacle),
                            () -> roles.forEach(role -> cells.add(new Cell(fault, role))));
        }
        int total = cells.size();
        boolean diskImages = cells.stream().anyMatch(cell -> cell.fault == MatrixFault.FULL_DISK);
        while (!cells.isEmpty()) {
            progress.accept("Starting three members and a gateway");
            try (var data = DataDirectory.create(plan.directory());
                    var servers = Testbed.start(plan, diskImages, data.path())) {
                boolean reusable = true;
                while (reusable && !cells.isEmpty()) {
                    Cell cell = cells.remove();
                    progress.accept("%d of %d: %s".formatted(total - cells.size(), total, cell));
                    reusable = run(cell, servers, data, report);
                }
            }
        }
        return report;
    }

    /// @return whether the servers are fit for another cell
    private boolean run(Cell cell, Testbed servers, DataDirectory data, MatrixReport report)
            throws IOException, InterruptedException {
        boolean whole = false;
        try {
            CellResult result = CellRun.run(servers, cell.fault, cell.role);
            report.add(result);
            progress.accept("  " + result.row() + " " + result.service().details());
            whole = result.aftermath() instanceof Aftermath.Whole && result.losses().isEmpty();
            if (whole && result.passed()) {
                return true;
            }
        } catch (IOException | StoreException failure) {
            report.abort(cell.toString(), String.valueOf(failure.getMessage()));
            progress.accept("  Aborted: " + failure.getMessage());
        }
        progress.accept("  Logs: " + data.copyLogsTo(plan.output().resolve(cell.toString())));
        return whole;
    }
}
