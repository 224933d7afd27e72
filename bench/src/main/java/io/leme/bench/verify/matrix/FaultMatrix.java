package io.leme.bench.verify.matrix;

import io.leme.client.error.StoreException;
import io.leme.common.lifecycle.Closer;
import io.leme.testbed.cluster.DataDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;

/// Runs the cells one after the other, on the same servers for as long as these are whole.
public record FaultMatrix(MatrixPlan plan) {
    /// The state in which a cell leaves its servers.
    private enum Reuse {
        POSSIBLE,
        IMPOSSIBLE,
        /// The cell has not begun, because its clients use different members.
        CLIENTS_SCATTERED
    }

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
            System.err.println("Starting three members and a gateway");
            try (var data = DataDirectory.create(plan.tempDirectory());
                    var closer = new Closer()) {
                var servers = new MatrixServers(plan, diskImages, data.path(), closer);
                Reuse reuse = Reuse.POSSIBLE;
                for (int done = 0; reuse == Reuse.POSSIBLE && !cells.isEmpty(); done++) {
                    Cell cell = cells.remove();
                    System.err.println("%d of %d: %s".formatted(total - cells.size(), total, cell));
                    reuse = run(cell, servers, data, report);
                    if (reuse == Reuse.CLIENTS_SCATTERED && done > 0) {
                        cells.addFirst(cell);
                    } else if (reuse == Reuse.CLIENTS_SCATTERED) {
                        report.abort(cell.toString(), "the clients do not stay with one member");
                    }
                }
            }
        }
        return report;
    }

    private Reuse run(Cell cell, MatrixServers servers, DataDirectory data, MatrixReport report)
            throws IOException, InterruptedException {
        boolean whole = false;
        try {
            Optional<CellResult> measured = CellRun.run(servers, cell.fault, cell.role);
            if (measured.isEmpty()) {
                return Reuse.CLIENTS_SCATTERED;
            }
            CellResult result = measured.get();
            report.add(result);
            System.err.println("  " + result.row() + " " + result.service().details());
            whole = result.aftermath() instanceof Aftermath.Whole && result.losses().isEmpty();
            if (whole && result.passed()) {
                return Reuse.POSSIBLE;
            }
        } catch (IOException | StoreException failure) {
            report.abort(cell.toString(), String.valueOf(failure.getMessage()));
            System.err.println("  Aborted: " + failure.getMessage());
        }
        Path logs = plan.outputDirectory().resolve(cell.toString());
        System.err.println("  Logs: " + data.copyLogsTo(logs));
        return whole ? Reuse.POSSIBLE : Reuse.IMPOSSIBLE;
    }
}
