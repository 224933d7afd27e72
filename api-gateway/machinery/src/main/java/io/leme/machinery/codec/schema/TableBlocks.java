package io.leme.machinery.codec.schema;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// A generated table of blocks, each a head line followed by indented lines of words. A block is
/// split only when it is asked for, because most are never needed.
final class TableBlocks {
    private final String table;

    /// Where the lines of each block begin, by its head.
    private final Map<String, Integer> starts = new HashMap<>();

    /// @param table ends with a line break
    TableBlocks(String table) {
        this.table = table;
        int start = 0;
        while (start < table.length()) {
            int end = table.indexOf('\n', start);
            if (table.charAt(start) != ' ' && table.charAt(start) != '#') {
                starts.put(table.substring(start, end).strip(), end + 1);
            }
            start = end + 1;
        }
    }

    boolean has(String head) {
        return starts.containsKey(head);
    }

    /// The words of each line; no lines if there is no such block.
    List<List<String>> lines(String head) {
        List<List<String>> lines = new ArrayList<>();
        int start = starts.getOrDefault(head, table.length());
        while (table.startsWith(" ", start)) {
            int end = table.indexOf('\n', start);
            lines.add(List.of(table.substring(start, end).strip().split(" ")));
            start = end + 1;
        }
        return lines;
    }
}
