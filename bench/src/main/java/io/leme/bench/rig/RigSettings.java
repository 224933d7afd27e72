package io.leme.bench.rig;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What a rig consists of.
///
/// @param network the manifest of a pod network; empty for bridges and static routes
/// @param images further archives for the workers
/// @param javaOptions for Leme
/// @param directory the parent of the rig's directory
record RigSettings(
        RigControlPlane.Kind controlPlane,
        Optional<Path> network,
        List<Path> images,
        List<String> javaOptions,
        Path directory) {
    /// @throws IOException with all that is missing
    void check() throws IOException {
        List<String> problems = new ArrayList<>(RigHost.obstacles());
        List<String> missing = RigHost.missingPrograms(controlPlane.programs());
        if (!missing.isEmpty()) {
            problems.add("not on the path: " + String.join(", ", missing));
        }
        Stream.concat(network.stream(), images.stream())
                .filter(file -> !Files.isRegularFile(file))
                .forEach(file -> problems.add("there is no file " + file));
        if (!problems.isEmpty()) {
            throw new IOException("the rig cannot start:\n  " + String.join("\n  ", problems));
        }
    }
}
