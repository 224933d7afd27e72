package io.leme.bench;

import io.leme.bench.cluster.ProgramVersion;
import io.leme.bench.cluster.ServerProgram;
import io.leme.bench.verify.StoreRound;
import io.leme.bench.verify.cluster.StoreUnderTest;
import io.leme.bench.verify.fault.FaultKind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Runs `leme bench verify`: a campaign of faults on Leme or on etcd.
@Command(
        name = "verify",
        description =
                "Starts clusters on the loopback interface, runs random clients under random"
                        + " overlapping faults, and checks linearizability, watches, leases, locks,"
                        + " snapshots, equal members and liveness. Exits with 1 at a violation."
                        + " Writes the timeline verify.html.",
        subcommands = VerifyGatewayCommand.class,
        mixinStandardHelpOptions = true)
final class VerifyCommand implements Callable<Integer> {
    private static final int MAX_MEMBERS = 7;

    @Option(
            names = "--etcd",
            paramLabel = "PROGRAM",
            description = "verifies this etcd instead of Leme")
    private @Nullable Path etcd;

    @Option(
            names = "--earlier",
            paramLabel = "LAUNCHER",
            description =
                    "the program `leme` of an earlier release, whose members run beside this one's")
    private @Nullable Path earlier;

    @Option(
            names = "--members",
            split = ",",
            defaultValue = "3,5,1",
            description = "sizes of clusters, which the seeds take in turn (${DEFAULT-VALUE})")
    private List<Integer> sizes = List.of();

    @Option(
            names = "--faults",
            split = ",",
            paramLabel = "KIND",
            description = "of ${COMPLETION-CANDIDATES} (default: all that this machine allows)")
    private List<FaultKind> kinds = new ArrayList<>();

    @Option(names = "--rate", description = "most requests in a second (${DEFAULT-VALUE})")
    private int rate = 500;

    @Option(
            names = "--flag",
            paramLabel = "FLAG",
            description = "one more flag for the members; may be given more than once")
    private List<String> flags = new ArrayList<>();

    @Option(
            names = "--every-kind",
            description = "each round goes on until each kind of fault has happened")
    private boolean everyKind;

    @Mixin private VerifyOptions options = new VerifyOptions();

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (rate < 1
                || sizes.stream()
                        .anyMatch(size -> size < 1 || size > MAX_MEMBERS || size % 2 == 0)) {
            throw new IllegalArgumentException(
                    "--rate must be at least 1, and --members 1, 3, 5 or 7");
        }
        StoreUnderTest store = store();
        var round =
                new StoreRound(
                        store, sizes, possibleKinds(store), rate, options.bound(), everyKind);
        return options.run(
                round, store.program().name() + ProgramVersion.of(store.program().command()));
    }

    private StoreUnderTest store() {
        if (etcd != null && earlier != null) {
            throw new IllegalArgumentException("--earlier is for Leme, not for --etcd");
        }
        if (etcd != null) {
            return StoreUnderTest.etcd(etcd, flags);
        }
        StoreUnderTest leme = StoreUnderTest.leme(options.javaOptions(), flags);
        return earlier == null
                ? leme
                : leme.beside(ServerProgram.lemeOf(earlier, options.javaOptions()));
    }

    /// A kind that was asked for has to be possible. Others are left out with a note.
    private Set<FaultKind> possibleKinds(StoreUnderTest store) throws IOException {
        Set<FaultKind> possible = EnumSet.noneOf(FaultKind.class);
        for (FaultKind kind : kinds.isEmpty() ? List.of(FaultKind.values()) : kinds) {
            Optional<String> missing = kind.missingPrerequisite(store, options.directory());
            if (missing.isEmpty()) {
                possible.add(kind);
            } else if (kinds.isEmpty()) {
                System.err.println("Left out: " + kind + ", which needs " + missing.get());
            } else {
                throw new IllegalArgumentException(kind + " needs " + missing.get());
            }
        }
        return possible;
    }
}
