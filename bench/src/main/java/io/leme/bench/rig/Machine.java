package io.leme.bench.rig;

import io.leme.testbed.cluster.ServerProcess;
import io.leme.testbed.cluster.Startup;
import io.leme.testbed.cluster.SystemCommand;
import io.leme.testbed.load.Polling;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// A machine of a rig. Closing it ends all its processes at once, as a power failure would.
///
/// @param rig the rig's directory on the host
record Machine(String name, String address, Path rig, ServerProcess init) implements AutoCloseable {
    /// Only ends commands that hang.
    private static final Duration COMMAND_TIMEOUT = Duration.ofMinutes(6);

    static Machine boot(String name, String address, Path rig)
            throws IOException, InterruptedException {
        Path own = Files.createDirectory(rig.resolve(name));
        List<String> command =
                words(
                        "unshare --mount --pid --net --uts --ipc --kill-child env",
                        "PATH=" + RigHost.PATH,
                        "sh",
                        rig + "/boot.sh",
                        name);
        return Startup.run(closer -> {
            var machine =
                    closer.add(
                            new Machine(
                                    name,
                                    address,
                                    rig,
                                    ServerProcess.start(command, own.resolve("boot.log"))));
            machine.init.awaitReady(
                    "the machine " + name,
                    Polling.NORMAL,
                    () -> own.resolve("pid").toFile().length() > 0);
            return machine;
        });
    }

    /// Splits `command` at its spaces, and adds `arguments` as they are.
    static List<String> words(String command, String... arguments) {
        return Stream.concat(Stream.of(command.strip().split("\\s+")), Stream.of(arguments))
                .toList();
    }

    /// Creates the bridge to which the other machines are connected.
    void createNetwork() throws IOException, InterruptedException {
        // The MAC address is fixed, because it would otherwise change when a worker dies.
        run("ip link add eth0 address 02:00:00:00:00:01 type bridge");
        configure(this);
    }

    void connectTo(Machine bridge) throws IOException, InterruptedException {
        // Only the network is entered, because the other machine is known by its id on the host.
        SystemCommand.run(
                "nsenter",
                "--target=" + bridge.pid(),
                "--net",
                "sh",
                "-c",
                "\"$0\" link add $1 up master eth0 type veth peer name eth0 netns $2",
                RigHost.program("ip").toString(),
                name,
                pid());
        configure(bridge);
        // It leads nowhere, but a packet to a cluster IP needs a route before it is translated.
        run("ip route add default via " + bridge.address);
    }

    private void configure(Machine bridge) throws IOException, InterruptedException {
        run("ip address add " + address + "/24 dev eth0");
        run("ip link set eth0 up");
        write("/etc/hosts", "127.0.0.1 localhost\n" + address + " " + name + "\n");
        // No server answers there, but CoreDNS needs one to forward to.
        write("/etc/resolv.conf", "nameserver " + bridge.address + "\n");
    }

    private String pid() throws IOException {
        return Files.readString(rig.resolve(name, "pid")).strip();
    }

    /// Replaces a file, or a link.
    void write(String file, String text) throws IOException, InterruptedException {
        run("sh -ec", "mkdir -p \"${0%/*}\"; rm -f \"$0\"; printf %s \"$1\" >\"$0\"", file, text);
    }

    boolean has(String file) throws IOException {
        return Files.exists(Path.of("/proc", pid(), "root", file));
    }

    /// Runs [#words], and returns the standard output without the white space around it.
    ///
    /// @throws IOException with the output, if the command fails
    String run(String command, String... arguments) throws IOException, InterruptedException {
        List<String> words = words(command, arguments);
        Path output = Files.createTempFile(rig, "output", "");
        Path errors = Files.createTempFile(rig, "errors", "");
        try {
            Process process =
                    new ProcessBuilder(entering(words))
                            .redirectOutput(output.toFile())
                            .redirectError(errors.toFile())
                            .start();
            process.getOutputStream().close();
            if (!process.waitFor(COMMAND_TIMEOUT) || process.exitValue() != 0) {
                throw new IOException(
                        "'%s' %s on %s:%n%s%s"
                                .formatted(
                                        String.join(" ", words),
                                        process.isAlive() ? "hangs" : "failed",
                                        name,
                                        Files.readString(output),
                                        Files.readString(errors))
                                .strip());
            }
            return Files.readString(output).strip();
        } finally {
            Files.delete(output);
            Files.delete(errors);
        }
    }

    /// Starts a program, which is the only child of the returned process.
    ///
    /// @param log the name of its log, which is emptied
    ServerProcess start(String log, List<String> command) throws IOException {
        return ServerProcess.start(
                entering(command), Files.writeString(rig.resolve(name, log + ".log"), ""));
    }

    List<String> entering(List<String> command) {
        return Stream.concat(Stream.of("sh", rig + "/enter.sh", name), command.stream()).toList();
    }

    @Override
    public void close() throws IOException {
        // Deletes the PID file first, because the host may reuse the PID.
        Files.deleteIfExists(rig.resolve(name, "pid"));
        init.process().getOutputStream().close();
        init.process().onExit().join();
    }
}
