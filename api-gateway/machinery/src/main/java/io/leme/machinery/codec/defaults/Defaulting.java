package io.leme.machinery.codec.defaults;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.schema.ObjectSchema;
import io.leme.machinery.codec.schema.StructureVisitor;
import io.leme.machinery.codec.schema.ZeroValues;
import io.leme.machinery.codec.text.SettledParts;
import io.leme.machinery.meta.BundledText;
import io.leme.machinery.meta.release.Features;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Sets default values in an object, by the type of each structure in it, from the table
/// `defaults.txt` beside this class; the head of the table explains its syntax.
///
/// Controllers rely on defaults: they read these fields without checking that they are present.
/// Fields without a default get their [ZeroValues].
public final class Defaulting {
    private static final String TABLE = "defaults.txt";

    private final Map<String, List<DefaultRule>> rules = new HashMap<>();

    private final StructureVisitor visitor =
            StructureVisitor.changing(this::applyOwn, new SettledParts());

    private Defaulting() {}

    /// Reads the table that is built into this program.
    public static Defaulting load(Features features) {
        return parse(features.select(BundledText.read(Defaulting.class, TABLE)));
    }

    static Defaulting parse(String table) {
        Defaulting defaulting = new Defaulting();
        String message = "";
        for (String line : table.lines().filter(each -> !each.startsWith("#")).toList()) {
            if (line.startsWith(" ")) {
                defaulting
                        .rules
                        .computeIfAbsent(message, _ -> new ArrayList<>())
                        .add(DefaultRule.parse(line));
            } else {
                message = line.strip();
            }
        }
        return defaulting;
    }

    /// @param object changed in place
    /// @param schema of the object
    public void apply(ObjectNode object, ObjectSchema schema) {
        visitor.visit(object, schema);
    }

    private void applyOwn(ObjectNode structure, ObjectSchema type) {
        for (DefaultRule rule : rules.getOrDefault(type.name(), List.of())) {
            rule.apply(structure);
        }
        ZeroValues.fillOwn(structure, type);
    }
}
