package io.leme.store.conformance.process;

import io.leme.testbed.cluster.MemberAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// How one member is started.
///
/// @param founders the members of the initial cluster
/// @param directory its data directory
/// @param log where its output is written; the name ends with `.log`
/// @param virtualMachine options for the store's virtual machine
/// @param flags more flags, after the usual ones
public record MemberSettings(
        MemberAddress address,
        List<MemberAddress> founders,
        Path directory,
        Path log,
        Transport transport,
        List<String> virtualMachine,
        List<String> flags) {
    /// A leader is replaced after three times the usual silence: on a busy machine a process may
    /// have to wait for a processor that long. Tests that are about this timer name their own.
    private static final List<String> UNHURRIED =
            List.of("--heartbeat-interval=200", "--election-timeout=3000");

    /// The same member with more flags, which override earlier ones.
    public MemberSettings withFlags(List<String> others) {
        var all = Stream.concat(flags.stream(), others.stream()).toList();
        return new MemberSettings(
                address, founders, directory, log, transport, virtualMachine, all);
    }

    /// The same member with more options for its virtual machine.
    public MemberSettings withVirtualMachine(List<String> options) {
        var all = Stream.concat(virtualMachine.stream(), options.stream()).toList();
        return new MemberSettings(address, founders, directory, log, transport, all, flags);
    }

    public MemberSettings withFounders(List<MemberAddress> all) {
        return new MemberSettings(address, all, directory, log, transport, virtualMachine, flags);
    }

    public MemberSettings withDirectory(Path other) {
        return new MemberSettings(address, founders, other, log, transport, virtualMachine, flags);
    }

    public MemberSettings withLog(Path other) {
        return new MemberSettings(
                address, founders, directory, other, transport, virtualMachine, flags);
    }

    public String name() {
        return address.name();
    }

    public int clientPort() {
        return address.clientUrl().getPort();
    }

    public int peerPort() {
        return address.peerUrl().getPort();
    }

    public String advertisedPeerUrl() {
        return address.advertisedPeerUrl().toString();
    }

    /// Some words, and then the flags that name the member and its cluster.
    public String[] identityAfter(String... words) {
        return Stream.concat(Stream.of(words), address.identityFlags(founders, directory).stream())
                .toArray(String[]::new);
    }

    /// The whole command line.
    List<String> command(Program program) {
        return Stream.of(
                        program.command(virtualMachine),
                        address.identityFlags(founders, directory),
                        address.listenerFlags(),
                        UNHURRIED,
                        transport.serverFlags(),
                        flags)
                .flatMap(List::stream)
                .toList();
    }
}
