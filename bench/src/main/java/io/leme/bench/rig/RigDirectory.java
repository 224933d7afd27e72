package io.leme.bench.rig;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;

/// The scripts, images, data and logs of a rig. A process in a session of its own removes them and
/// the rig's cgroups, so that this also happens after a kill.
record RigDirectory(Path path, Process remover) implements AutoCloseable {
    static RigDirectory create(Path parent) throws IOException {
        List<String> mounts = RigHost.mountPoints().stream().map(Path::toString).toList();
        Path path =
                Files.createTempDirectory(Files.createDirectories(parent), "leme-rig-")
                        .toRealPath();
        for (String script : List.of("boot.sh", "enter.sh", "remove.sh")) {
            Files.setPosixFilePermissions(
                    Files.writeString(path.resolve(script), resource("scripts/" + script)),
                    PosixFilePermissions.fromString("rwx------"));
        }
        Files.write(path.resolve("path"), List.of(RigHost.PATH));
        Files.write(path.resolve("mounts"), mounts);
        Files.write(
                path.resolve("cgroups"),
                RigHost.hierarchies().stream()
                        .map(each ->
                                each.mountPoint() + " " + each.parent() + "/" + path.getFileName())
                        .toList());
        return new RigDirectory(
                path,
                new ProcessBuilder("setsid", "sh", path + "/remove.sh")
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start());
    }

    static String resource(String name) throws IOException {
        try (InputStream in =
                Objects.requireNonNull(RigDirectory.class.getResourceAsStream(name), name)) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    @Override
    public void close() throws IOException {
        remover.getOutputStream().close();
        remover.onExit().join();
    }
}
