package io.leme.testbed.cluster;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The store that a campaign verifies.
///
/// @param snapshotCommand to which `restore` and its arguments are appended
/// @param earlier a release that runs beside `program`, and takes turns with it
/// @param flags further flags of all members
public record StoreUnderTest(
        Product product,
        ServerProgram program,
        List<String> snapshotCommand,
        Optional<ServerProgram> earlier,
        List<String> flags) {

    /// With the folders of its log and its state in a data directory.
    public enum Product {
        LEME("raft", "state"),
        ETCD("member/wal", "member/snap");

        private final String log;
        private final String state;

        Product(String log, String state) {
            this.log = log;
            this.state = state;
        }

        public Path logOf(FaultyMember member) {
            return member.dataDirectory().resolve(log);
        }

        public Path stateOf(FaultyMember member) {
            return member.dataDirectory().resolve(state);
        }
    }

    public StoreUnderTest {
        snapshotCommand = List.copyOf(snapshotCommand);
        flags = List.copyOf(flags);
    }

    public static StoreUnderTest leme(List<String> javaOptions, List<String> flags) {
        return new StoreUnderTest(
                Product.LEME,
                ServerProgram.leme(javaOptions),
                ServerProgram.lemeSnapshotCommand(javaOptions),
                Optional.empty(),
                flags);
    }

    /// Another build of Leme.
    ///
    /// @param launcher its program `leme`
    public static StoreUnderTest lemeOf(
            Path launcher, List<String> javaOptions, List<String> flags) {
        List<String> command = ServerProgram.lemeOf(launcher, javaOptions).command();
        return new StoreUnderTest(
                Product.LEME,
                new ServerProgram("leme", ServerProgram.Kind.STORE, command),
                List.of(launcher.toString(), "snapshot"),
                Optional.empty(),
                flags);
    }

    /// Whether one member's damaged file, slow or full disk, or blocked port must not affect the
    /// others. etcd and earlier releases do not promise that.
    public boolean containsFaults() {
        return product == Product.LEME && earlier.isEmpty();
    }

    /// Snapshots are restored by the `etcdutl` beside the program or on the `PATH`, or else by
    /// `etcdctl`, which could do that before etcd 3.6.
    public static StoreUnderTest etcd(Path program, List<String> flags) {
        Path beside = program.resolveSibling("etcdutl");
        String tool =
                Files.isExecutable(beside)
                        ? beside.toString()
                        : SystemCommand.exists("etcdutl") ? "etcdutl" : "etcdctl";
        return new StoreUnderTest(
                Product.ETCD,
                ServerProgram.etcd("etcd", program.toString()),
                List.of(tool, "snapshot"),
                Optional.empty(),
                flags);
    }

    /// The state stays in format 1, so that each member can go back to the earlier release.
    public StoreUnderTest beside(ServerProgram earlierRelease) {
        return new StoreUnderTest(
                product,
                program.with("--max-storage-format=1"),
                snapshotCommand,
                Optional.of(earlierRelease),
                flags);
    }

    /// The same store, whose program has one more flag.
    public StoreUnderTest with(String flag) {
        return new StoreUnderTest(product, program.with(flag), snapshotCommand, earlier, flags);
    }
}
