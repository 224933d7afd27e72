package io.leme.bench.rig;

import io.leme.machinery.meta.BundledText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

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

    static String resource(String name) {
        return BundledText.read(RigDirectory.class, name);
    }

    @Override
    public void close() throws IOException {
        remover.getOutputStream().close();
        remover.onExit().join();
    }
}
