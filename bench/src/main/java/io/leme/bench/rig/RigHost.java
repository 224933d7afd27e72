package io.leme.bench.rig;

import io.leme.testbed.cluster.ProcFiles;
import io.leme.testbed.cluster.SystemCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// The programs, mounts and cgroups that the host offers to a rig.
final class RigHost {
    private static final List<String> PROGRAMS =
            List.of(
                    ("kubeadm kubectl kubelet kube-proxy coredns containerd ctr runc iptables"
                                    + " busybox curl ip ldd tar unshare nsenter setsid pivot_root")
                            .split(" "));

    /// Where Debian, Fedora and a manual installation put the CNI plugins.
    private static final String PLUGIN_PATH = "/usr/lib/cni:/usr/libexec/cni:/opt/cni/bin";

    private static final List<String> CONTROLLERS = List.of("cpu", "cpuset", "memory", "pids");
    private static final Path CGROUPS = Path.of("/sys/fs/cgroup");

    /// CAP_NET_ADMIN and CAP_SYS_ADMIN.
    private static final long CAPABILITIES = 1 << 12 | 1 << 21;

    static final String PATH = System.getenv().getOrDefault("PATH", "") + ":/usr/sbin:/sbin";

    private RigHost() {}

    /// A cgroup hierarchy.
    ///
    /// @param parent the cgroup below which a rig creates its own
    record Hierarchy(Path mountPoint, Path parent, List<String> controllers) {}

    private record Mount(Path point, String type, List<String> options) {}

    static List<String> missingPrograms(List<String> further) {
        List<String> missing = new ArrayList<>(PROGRAMS);
        missing.addAll(further);
        missing.removeIf(name -> SystemCommand.find(PATH, name).isPresent());
        if (plugins().isEmpty()) {
            missing.add("host-local (a CNI plugin)");
        }
        return missing;
    }

    /// What the kernel or the rights of this process do not allow.
    static List<String> obstacles() {
        Optional<String> held = ProcFiles.field(ProcFiles.read("self/status"), "CapEff");
        if (held.isEmpty()) {
            return List.of("the machines need Linux");
        }
        if ((Long.parseUnsignedLong(held.get(), 16) & CAPABILITIES) != CAPABILITIES) {
            return List.of("the machines need root, with CAP_SYS_ADMIN and CAP_NET_ADMIN");
        }
        List<String> obstacles = new ArrayList<>();
        List<String> writable =
                hierarchies().stream()
                        .filter(each -> Files.isWritable(each.parent))
                        .flatMap(each -> each.controllers.stream())
                        .toList();
        for (String controller : CONTROLLERS) {
            if (!writable.contains(controller)) {
                obstacles.add("kubelets need a writable cgroup with the controller " + controller);
            }
        }
        if (!Files.exists(Path.of("/dev/kmsg"))) {
            obstacles.add("kubelets need /dev/kmsg");
        }
        if (!Files.exists(Path.of("/proc/sys/net/bridge"))) {
            obstacles.add("Services need the kernel module br_netfilter");
        }
        return obstacles;
    }

    static Path program(String name) throws IOException {
        return SystemCommand.find(PATH, name)
                .orElseThrow(() -> new IOException(name + " is not on the path"))
                .toRealPath();
    }

    /// The directory of the CNI plugins.
    static Optional<Path> plugins() {
        return SystemCommand.find(PLUGIN_PATH + ":" + PATH, "host-local").map(Path::getParent);
    }

    /// The mount points that the machines need for their programs, outer ones first.
    static List<Path> mountPoints() throws IOException {
        List<Path> used = new ArrayList<>();
        String paths =
                String.join(
                        ":",
                        PATH,
                        PLUGIN_PATH,
                        ".",
                        System.getProperty("java.home"),
                        System.getProperty("java.class.path"));
        for (String name : paths.split(":")) {
            if (Files.exists(Path.of(name))) {
                used.add(Path.of(name).toRealPath());
            }
        }
        for (String name : PROGRAMS) {
            used.add(program(name));
        }
        return mounts().stream()
                .map(Mount::point)
                .filter(point ->
                        Files.isDirectory(point)
                                && used.stream().anyMatch(path -> path.startsWith(point)))
                .distinct()
                .sorted()
                .toList();
    }

    /// Finds the parent of the rig's cgroup in each hierarchy. With v1 it is the cgroup of this
    /// process. With v2 it is an ancestor, because a cgroup with processes can't delegate
    /// controllers.
    static List<Hierarchy> hierarchies() {
        List<Hierarchy> found = new ArrayList<>();
        for (String line : ProcFiles.read("self/cgroup").lines().toList()) {
            String[] fields = line.split(":", 3);
            List<String> controllers = List.of(fields[1].split(","));
            if (fields[1].isEmpty() && Files.exists(CGROUPS.resolve("cgroup.controllers"))) {
                Path parent = ownCgroup(CGROUPS, fields[2]);
                while (!parent.equals(CGROUPS) && !delegated(parent).containsAll(CONTROLLERS)) {
                    parent = Objects.requireNonNull(parent.getParent());
                }
                return List.of(new Hierarchy(CGROUPS, parent, delegated(parent)));
            }
            mounts().stream()
                    .filter(mount ->
                            mount.type.equals("cgroup") && mount.options.containsAll(controllers))
                    .findFirst()
                    .ifPresent(mount ->
                            found.add(
                                    new Hierarchy(
                                            mount.point,
                                            ownCgroup(mount.point, fields[2]),
                                            controllers)));
        }
        return found;
    }

    /// In a container, the mount may begin at that cgroup.
    private static Path ownCgroup(Path mountPoint, String path) {
        Path own = Path.of(mountPoint + path);
        return Files.isDirectory(own) ? own : mountPoint;
    }

    private static List<String> delegated(Path cgroup) {
        return List.of(ProcFiles.read(cgroup + "/cgroup.subtree_control").strip().split(" "));
    }

    private static List<Mount> mounts() {
        return ProcFiles.read("self/mounts")
                .lines()
                .map(line -> line.split(" "))
                .map(fields ->
                        new Mount(
                                Path.of(fields[1].replace("\\040", " ")),
                                fields[2],
                                List.of(fields[3].split(","))))
                .toList();
    }
}
