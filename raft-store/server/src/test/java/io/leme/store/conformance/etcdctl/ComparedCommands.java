package io.leme.store.conformance.etcdctl;

import java.io.IOException;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// The commands of `etcdctl` that the scripts run.
final class ComparedCommands {
    /// Commands that say by a second word what they do.
    private static final Set<String> FAMILIES =
            Set.of(
                    "alarm",
                    "auth",
                    "check",
                    "endpoint",
                    "lease",
                    "member",
                    "role",
                    "snapshot",
                    "user");

    private ComparedCommands() {}

    /// Each name is one word or two, as `put` or `lease grant`.
    static Set<String> names() throws IOException, URISyntaxException {
        var names = new TreeSet<String>();
        for (Script script : Script.all().values()) {
            for (Command command : script.commands()) {
                List<String> words =
                        switch (command) {
                            case Command.Foreground run -> run.words();
                            case Command.Background run -> run.words();
                            case Command.Await _, Command.Collect _ -> List.of();
                        };
                names.add(nameIn(words));
            }
        }
        return names;
    }

    /// What the words of a line call.
    private static String nameIn(List<String> words) {
        List<String> plain = words.stream().filter(word -> !word.startsWith("-")).toList();
        String first = plain.isEmpty() ? "" : plain.getFirst();
        return FAMILIES.contains(first) && plain.size() > 1 ? first + " " + plain.get(1) : first;
    }
}
