package io.leme.launcher.flag;

import io.leme.common.cli.CommandLine;
import io.leme.common.cli.FlagSpec;
import io.leme.machinery.meta.BundledText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The options of kube-apiserver that the gateway accepts or refuses with a reason, from the table
/// `unsupported-options.txt` beside this class, whose head explains its syntax. It is read when the
/// first option is looked up, so that other starts don't pay for it.
final class UnsupportedOptions {
    private static final String TABLE = "unsupported-options.txt";

    private final Map<String, UnsupportedOption> byName = new LinkedHashMap<>();

    enum Treatment {
        IGNORE,
        REFUSE
    }

    /// @param harmless values that ask for what the gateway does anyway
    /// @param treatment what happens for other values
    record UnsupportedOption(
            FlagSpec option, List<String> harmless, Treatment treatment, String reason) {}

    Optional<FlagSpec> find(String name) {
        return Optional.ofNullable(all().get(name)).map(UnsupportedOption::option);
    }

    /// Reports refused flags as problems, and ignored ones in one warning for each reason.
    void check(CommandLine line) {
        Map<String, List<String>> ignored = new LinkedHashMap<>();
        for (UnsupportedOption each : byName.values()) {
            FlagSpec option = each.option();
            if (!line.given().contains(option.name())
                    || each.harmless().contains(value(line, option))) {
                continue;
            }
            switch (each.treatment()) {
                case IGNORE ->
                        ignored.computeIfAbsent(each.reason(), _ -> new ArrayList<>())
                                .add(option.name());
                case REFUSE -> line.problem(option.name() + " is not supported: " + each.reason());
            }
        }
        ignored.forEach((reason, names) ->
                line.warn("No effect of " + String.join(", ", names) + ": " + reason));
    }

    private static String value(CommandLine line, FlagSpec option) {
        return option.isSwitch()
                ? Boolean.toString(line.isOn(option.name()))
                : line.text(option.name());
    }

    /// By their names, in the order of the table.
    Map<String, UnsupportedOption> all() {
        if (byName.isEmpty()) {
            parse(BundledText.read(UnsupportedOptions.class, TABLE))
                    .forEach(each -> byName.put(each.option().name(), each));
        }
        return byName;
    }

    private static List<UnsupportedOption> parse(String table) {
        List<UnsupportedOption> options = new ArrayList<>();
        Treatment treatment = Treatment.IGNORE;
        String reason = "";
        for (String line : table.lines().toList()) {
            if (line.startsWith(" ")) {
                options.add(option(line.strip().split(" +"), treatment, reason));
            } else if (!line.isBlank() && !line.startsWith("#")) {
                int colon = line.indexOf(": ");
                treatment = Treatment.valueOf(line.substring(0, colon));
                reason = line.substring(colon + 2);
            }
        }
        return options;
    }

    private static UnsupportedOption option(String[] words, Treatment treatment, String reason) {
        boolean isSwitch = words.length > 1 && words[1].equals("switch");
        FlagSpec option = FlagSpec.hidden(words[0], isSwitch);
        List<String> harmless = List.of(words).subList(isSwitch ? 2 : 1, words.length);
        return new UnsupportedOption(option, harmless, treatment, reason);
    }
}
