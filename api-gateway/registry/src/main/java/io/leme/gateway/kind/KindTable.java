package io.leme.gateway.kind;

import io.leme.machinery.meta.BundledText;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.release.Features;
import java.util.ArrayList;
import java.util.List;

/// Reads the table of kinds, `kinds.txt` beside this class; its head describes the format.
final class KindTable {
    private static final String TABLE = "kinds.txt";

    /// Parsed at its first use, and once for all gateways of a JVM.
    private static final class StandardRows {
        static final List<KindRow> ALL = read(Features.STANDARD);
    }

    private KindTable() {}

    static List<KindRow> load(Features features) {
        return features.equals(Features.STANDARD) ? StandardRows.ALL : read(features);
    }

    private static List<KindRow> read(Features features) {
        return parse(features.select(BundledText.read(KindTable.class, TABLE)));
    }

    /// @throws IllegalArgumentException for an invalid line
    static List<KindRow> parse(String table) {
        List<KindRow> rows = new ArrayList<>();
        List<String> block = new ArrayList<>();
        for (String line : table.lines().filter(each -> !each.startsWith("#")).toList()) {
            if (!line.startsWith(" ") && !block.isEmpty()) {
                rows.add(row(block));
                block.clear();
            }
            block.add(line.strip());
        }
        if (!block.isEmpty()) {
            rows.add(row(block));
        }
        return List.copyOf(rows);
    }

    private static KindRow row(List<String> block) {
        String[] head = block.getFirst().split(" ");
        var builder = new KindRowBuilder(GroupVersion.parse(head[0]), head[1], head[2]);
        block.subList(1, block.size()).forEach(builder::add);
        return builder.build();
    }
}
