package io.leme.bench.rig;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.leme.common.file.DurableFiles;
import io.leme.testbed.cluster.SystemCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Assembles a container image from programs of the host. Each image has BusyBox.
final class ImageBuilder {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern LIBRARY = Pattern.compile("(?m)^\\s+(?:(\\S+) => )?(/.*) \\(0x");

    private final Path work;
    private final Path root;
    private final List<Path> libraries = new ArrayList<>();

    /// @param directory in which the archive is created
    ImageBuilder(Path directory) throws IOException {
        this.work = Files.createTempDirectory(directory, "image");
        this.root = work.resolve("root");
        Path busybox = RigHost.program("busybox");
        add("bin", List.of(busybox));
        link("bin", busybox, SystemCommand.output(busybox.toString(), "--list").lines().toList());
        Files.setAttribute(Files.createDirectory(root.resolve("tmp")), "unix:mode", 01777);
    }

    /// Adds a program to `/usr/local/bin`, also under the further names.
    ImageBuilder program(String... names) throws IOException {
        Path file = RigHost.program(names[0]);
        add("usr/local/bin", List.of(file));
        link("usr/local/bin", file, List.of(names));
        return this;
    }

    /// Adds iptables with its extensions, which it loads at run time.
    ImageBuilder iptables() throws IOException {
        program(
                "iptables",
                "iptables-save",
                "iptables-restore",
                "ip6tables",
                "ip6tables-save",
                "ip6tables-restore");
        Path extensions =
                libraries.stream()
                        .map(each -> each.resolveSibling("xtables"))
                        .filter(Files::isDirectory)
                        .findFirst()
                        .orElseThrow(
                                () -> new IOException("cannot find the extensions of iptables"));
        add("usr/lib/xtables", DurableFiles.children(extensions));
        return this;
    }

    /// Adds files and their shared libraries. Only the dynamic linker has to keep its path.
    private void add(String folder, List<Path> files) throws IOException {
        List<String> ldd = new ArrayList<>(List.of("ldd"));
        for (Path file : files) {
            copy(file, folder + "/" + file.getFileName());
            ldd.add(file.toString());
        }
        for (Matcher found = LIBRARY.matcher(SystemCommand.output(ldd.toArray(String[]::new)));
                found.find(); ) {
            libraries.add(Path.of(found.group(2)));
            String name = Objects.requireNonNullElse(found.group(1), found.group(2));
            copy(libraries.getLast(), name.startsWith("/") ? name.substring(1) : "usr/lib/" + name);
        }
    }

    private void copy(Path file, String name) throws IOException {
        Path target = root.resolve(name);
        if (!Files.exists(target)) {
            Files.createDirectories(target.getParent());
            Files.copy(file, target);
        }
    }

    private void link(String folder, Path program, List<String> names) throws IOException {
        for (String name : names) {
            if (!Files.exists(root.resolve(folder, name))) {
                Files.createSymbolicLink(root.resolve(folder, name), program.getFileName());
            }
        }
    }

    /// Writes an archive in the format of `docker save`.
    void build(String name, String... entryPoint) throws IOException {
        Path layer = work.resolve("layer.tar");
        SystemCommand.run(
                "tar", "-cf", layer.toString(), "--mode=a+rX", "-C", root.toString(), ".");
        String digest = SystemCommand.output("sha256sum", layer.toString()).split(" ")[0];
        String architecture = System.getProperty("os.arch").replace("aarch64", "arm64");
        Files.writeString(
                work.resolve("config.json"),
                """
                {"os":"linux","architecture":"%s","rootfs":{"type":"layers","diff_ids":[
                "sha256:%s"]},"config":{"Entrypoint":%s,"Env":["PATH=/usr/local/bin:/bin",
                "LD_LIBRARY_PATH=/usr/lib","XTABLES_LIBDIR=/usr/lib/xtables"]}}
                """
                        .formatted(architecture, digest, JSON.writeValueAsString(entryPoint)));
        Files.writeString(
                work.resolve("manifest.json"),
                """
                [{"Config":"config.json","RepoTags":["%s"],"Layers":["layer.tar"]}]
                """
                        .formatted(name));
        SystemCommand.run(
                "tar",
                "-cf",
                work + ".tar",
                "-C",
                work.toString(),
                "manifest.json",
                "config.json",
                "layer.tar");
        DurableFiles.deleteTree(work);
    }
}
