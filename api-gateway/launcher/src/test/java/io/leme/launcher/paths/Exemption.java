package io.leme.launcher.paths;

import io.leme.launcher.paths.PathLiterals.Use;
import io.leme.machinery.meta.BundledText;
import java.util.List;
import java.util.stream.Stream;

/// A name that the paths of a package or a class may contain although no message has them.
///
/// @param name `*` for any
record Exemption(String scope, String name) {
    static List<Exemption> all() {
        return BundledText.read(Exemption.class, "exemptions.txt")
                .lines()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split(" "))
                .flatMap(words ->
                        Stream.of(words).skip(1).map(name -> new Exemption(words[0], name)))
                .toList();
    }

    boolean covers(Use use) {
        return (name.equals("*") || use.path().steps().contains(name))
                && (use.place().className() + ".").startsWith(scope + ".");
    }
}
