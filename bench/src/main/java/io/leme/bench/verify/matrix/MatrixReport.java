package io.leme.bench.verify.matrix;

import java.util.ArrayList;
import java.util.List;

/// The results of all cells, and the reasons for those that did not run.
public final class MatrixReport {
    private static final String HEADING =
            """
            | Fault | Victim | Without service | Median | Lost | Afterwards | Verdict |
            |---|---|---|---|---|---|---|
            """;

    private final List<CellResult> cells = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private int aborted;

    void add(CellResult cell) {
        cells.add(cell);
    }

    void leaveOut(MatrixFault fault, String obstacle) {
        notes.add("Left out: %s, because %s.".formatted(fault, obstacle));
    }

    /// Counts a cell that could not be measured as a miss.
    void abort(String cell, String reason) {
        aborted++;
        notes.add("Aborted: %s: %s".formatted(cell, reason));
    }

    /// False also if no cell has run.
    public boolean passed() {
        return aborted == 0 && !cells.isEmpty() && cells.stream().allMatch(CellResult::passed);
    }

    public String markdown() {
        var text = new StringBuilder(HEADING);
        cells.forEach(cell -> text.append(cell.row()).append('\n'));
        long passed = cells.stream().filter(CellResult::passed).count();
        text.append("\n%d of %d cells passed.\n".formatted(passed, cells.size() + aborted));
        notes.forEach(note -> text.append("- ").append(note).append('\n'));
        return text.toString();
    }
}
