package io.leme.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.SourceTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// A page of `docs/store/` with tables that tests check.
///
/// With `-Dleme.page.write=true` the tests write their tables into the page. Otherwise they fail if
/// the page differs.
public enum DocsPage {
    DIFFERENCES("differences.md"),
    FLAGS("flags.md"),
    METRICS("metrics.md");

    private static final boolean WRITES = Boolean.getBoolean("leme.page.write");

    private final String file;

    DocsPage(String file) {
        this.file = file;
    }

    Path path() {
        return SourceTree.path("docs/store", file);
    }

    /// @param header the first line of a table
    /// @param rows those below the header, as lines of the page
    public void hasTable(String header, List<String> rows) throws IOException {
        Path page = path();
        List<String> lines = Files.readAllLines(page);
        int first = lines.indexOf(header) + 2;
        assertThat(first).as("%s has the table %s", page, header).isGreaterThan(1);
        int end = first;
        while (end < lines.size() && lines.get(end).startsWith("|")) {
            end++;
        }
        List<String> table = lines.subList(first, end);
        if (!WRITES) {
            assertThat(table).as("-Dleme.page.write=true writes %s", page).isEqualTo(rows);
            return;
        }
        table.clear();
        lines.addAll(first, rows);
        Files.write(page, lines);
    }
}
