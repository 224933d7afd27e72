package io.leme.bench;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.leme.bench.run.BenchCommand;
import io.leme.bench.verify.CampaignReport;
import io.leme.bench.verify.FaultCampaign;
import io.leme.bench.verify.RoundPlan;
import io.leme.bench.verify.gateway.GatewayRound;
import io.leme.bench.verify.matrix.CalmRun;
import io.leme.bench.verify.matrix.FaultMatrix;
import io.leme.bench.verify.matrix.MatrixFault;
import io.leme.bench.verify.matrix.MatrixPlan;
import io.leme.bench.verify.matrix.MatrixReport;
import io.leme.bench.verify.matrix.VictimRole;
import io.leme.bench.verify.store.StoreRound;
import io.leme.bench.verify.store.SwitchCounts;
import io.leme.bench.verify.store.SwitchRound;
import io.leme.common.cli.CommandLine;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.fault.FaultKind;
import io.leme.testbed.fault.GatewayFaultKind;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/// Runs `leme bench verify` and its subcommands.
record VerifyCommands(CommandLine line) implements BenchCommand {
    private static final Set<Integer> CLUSTER_SIZES = Set.of(1, 3, 5, 7);
    private static final Set<FaultKind> MEMBER_FAULTS =
            EnumSet.of(
                    FaultKind.KILL,
                    FaultKind.PAUSE,
                    FaultKind.ISOLATION,
                    FaultKind.ONE_SIDED_CUT,
                    FaultKind.LEADER_MOVE);

    /// A standby would need new flags after each of these at its source.
    private static final Set<FaultKind> REPLACEMENTS =
            EnumSet.of(
                    FaultKind.BIT_FLIP_IN_LOG,
                    FaultKind.BIT_FLIP_IN_STATE,
                    FaultKind.MEMBER_CHANGE);

    private static final Duration UNLIMITED = Duration.ofDays(365);

    int store() throws IOException, InterruptedException {
        List<Integer> sizes = line.list("--members", Integer::valueOf);
        if (sizes.isEmpty() || !CLUSTER_SIZES.containsAll(sizes)) {
            throw new IllegalArgumentException("--members must be 1, 3, 5 or 7");
        }
        ServerProgram store = storeUnderTest();
        if (hasSwitches()) {
            return switches(store, line.isGiven("--members") ? sizes : List.of(1, 3));
        }
        return run(
                new StoreRound(store, sizes, possibleKinds(store), line.isOn("--every-kind")),
                store.title());
    }

    private boolean hasSwitches() {
        return line.declares("--switches") && line.isGiven("--switches");
    }

    private int switches(ServerProgram first, List<Integer> sizes)
            throws IOException, InterruptedException {
        line.exclude("--switches", "--earlier", "--leme", "--every-kind");
        int switches = line.number("--switches", 1, 1_000_000);
        ServerProgram leme = ServerProgram.leme(javaOptions()).withLastFlags(line.all("--flag"));
        Set<FaultKind> kinds = possibleKinds(leme);
        if (kinds.removeAll(REPLACEMENTS) && line.isGiven("--faults")) {
            line.problem("--switches excludes the faults " + REPLACEMENTS);
        }
        var total = new SwitchCounts();
        List<String> promote = ServerProgram.lemePromoteCommand(javaOptions());
        var standby = new StoreRound(leme, sizes, kinds, false);
        return run(
                new SwitchRound(standby, first, promote, switches, total),
                "switches that begin at " + first.title());
    }

    int gateway() throws IOException, InterruptedException {
        List<GatewayFaultKind> given = line.choices("--faults", GatewayFaultKind.class);
        var kinds = given.isEmpty() ? EnumSet.allOf(GatewayFaultKind.class) : Set.copyOf(given);
        boolean memberFaults = line.isOn("--member-faults") && !line.isOn("--no-member-faults");
        var round = new GatewayRound(javaOptions(), memberFaults ? MEMBER_FAULTS : Set.of(), kinds);
        return run(round, "Leme's gateway and store");
    }

    int matrix() throws IOException, InterruptedException {
        requireLinux();
        // The clients' warnings about each victim would hide the progress.
        if (LoggerFactory.getLogger("io.leme.client") instanceof Logger clients) {
            clients.setLevel(Level.ERROR);
        }
        var plan =
                new MatrixPlan(
                        line, selectedStore(), line.seconds("--hold"), line.seconds("--bound"));
        List<MatrixFault> faults = line.choices("--faults", MatrixFault.class);
        List<VictimRole> roles = line.choices("--victims", VictimRole.class);
        MatrixReport report =
                new FaultMatrix(plan)
                        .run(faults.isEmpty() ? List.of(MatrixFault.values()) : faults, roles);
        String text = plan.store().title() + "; " + machine() + "\n\n" + report.markdown();
        System.out.print(text);
        write("matrix.md", text);
        return report.passed() ? 0 : 1;
    }

    int calm() throws IOException, InterruptedException {
        requireLinux();
        return new CalmRun(line).run();
    }

    private ServerProgram storeUnderTest() {
        line.exclude("--earlier", "--etcd");
        ServerProgram store = selectedStore();
        return line.path("--earlier")
                .map(earlier -> store.beside(ServerProgram.lemeOf(earlier, javaOptions())))
                .orElse(store);
    }

    private ServerProgram selectedStore() {
        line.exclude("--leme", "--etcd");
        List<String> flags = line.all("--flag");
        if (line.isGiven("--etcd")) {
            return ServerProgram.etcd("etcd", line.text("--etcd")).withLastFlags(flags);
        }
        return line.path("--leme")
                .map(launcher -> ServerProgram.lemeOf("leme", launcher, javaOptions()))
                .orElseGet(() -> ServerProgram.leme(javaOptions()))
                .withLastFlags(flags);
    }

    private static void requireLinux() {
        if (!System.getProperty("os.name").equals("Linux")) {
            throw new IllegalStateException("fault injection requires Linux");
        }
    }

    /// A kind that was asked for has to be possible. Others are left out with a note.
    private Set<FaultKind> possibleKinds(ServerProgram store) throws IOException {
        List<FaultKind> kinds = line.choices("--faults", FaultKind.class);
        Set<FaultKind> possible = EnumSet.noneOf(FaultKind.class);
        for (FaultKind kind : kinds.isEmpty() ? List.of(FaultKind.values()) : kinds) {
            Optional<String> missing = kind.missingPrerequisite(store, tempDirectory());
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

    /// @param subject what is tested, for the report
    private int run(FaultCampaign.Round round, String subject)
            throws IOException, InterruptedException {
        if (line.number("--rate") < 1
                || Stream.of("--duration", "--round", "--bound")
                        .anyMatch(flag -> seconds(flag) < 1)) {
            throw new IllegalArgumentException(
                    "--rate, --duration, --round and --bound must be at least 1");
        }
        requireLinux();
        long seed =
                line.isGiven("--seed")
                        ? line.longNumber("--seed")
                        : new SplittableRandom().nextInt(1_000_000_000);
        boolean unlimited = hasSwitches() && !line.isGiven("--duration");
        Duration total = unlimited ? UNLIMITED : line.seconds("--duration");
        Duration bound = line.seconds("--bound");
        var first =
                new RoundPlan(
                        seed,
                        line.seconds("--round"),
                        line.number("--rate"),
                        bound,
                        tempDirectory());
        var campaign = new FaultCampaign(round, first, outputDirectory(), System.err::println);
        CampaignReport report = campaign.run(total, subject + "; " + machine());
        if (round instanceof SwitchRound switches) {
            System.out.println(switches.total());
        }
        System.out.println(report.faultSummary());
        System.out.println(report.verdict());
        System.out.println("Report: " + outputDirectory().resolve("verify.html"));
        return report.passed() ? 0 : 1;
    }
}
