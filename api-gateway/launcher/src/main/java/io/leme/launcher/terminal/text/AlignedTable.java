package io.leme.launcher.terminal.text;

import io.leme.common.cli.Printable;
import java.util.ArrayList;
import java.util.List;

/// Aligns cells in columns as kubectl does. The cells are made [Printable].
public final class AlignedTable {
    private static final int MIN_COLUMN_WIDTH = 6;
    private static final int PADDING = 3;

    private final List<List<String>> rows = new ArrayList<>();
    private final List<Integer> widths = new ArrayList<>();

    public void add(List<String> cells) {
        List<String> row = cells.stream().map(Printable::of).toList();
        for (int i = 0; i < row.size(); i++) {
            if (i == widths.size()) {
                widths.add(MIN_COLUMN_WIDTH);
            }
            widths.set(i, Math.max(widths.get(i), width(row.get(i)) + PADDING));
        }
        rows.add(row);
    }

    /// Prints the rows that were added since the last call. Columns never become narrower.
    public void print(Output out) {
        rows.forEach(row -> out.line(line(row)));
        rows.clear();
    }

    private String line(List<String> row) {
        var line = new StringBuilder();
        for (int i = 0; i < row.size(); i++) {
            line.append(row.get(i));
            if (i < row.size() - 1) {
                line.repeat(' ', widths.get(i) - width(row.get(i)));
            }
        }
        return line.toString();
    }

    private static int width(String cell) {
        return cell.codePointCount(0, cell.length());
    }
}
