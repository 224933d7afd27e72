package io.leme.bench;

import io.leme.bench.verify.fault.FaultKind;
import io.leme.bench.verify.gateway.GatewayFaultKind;
import io.leme.bench.verify.gateway.GatewayRound;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Runs `leme bench verify gateway`: a campaign of faults through two gateways.
@Command(
        name = "gateway",
        description =
                "Starts two gateways on three members, runs Kubernetes clients under random"
                        + " overlapping faults, and checks linearizability, lists and watches, the"
                        + " bound for revoked rights and new policies, addresses, node ports,"
                        + " quotas and liveness. Exits with 1 at a violation."
                        + " Writes the timeline verify.html.",
        mixinStandardHelpOptions = true)
final class VerifyGatewayCommand implements Callable<Integer> {
    private static final Set<FaultKind> MEMBER_FAULTS =
            EnumSet.of(
                    FaultKind.KILL,
                    FaultKind.PAUSE,
                    FaultKind.ISOLATION,
                    FaultKind.ONE_SIDED_CUT,
                    FaultKind.LEADER_MOVE);

    @Option(
            names = "--faults",
            split = ",",
            paramLabel = "KIND",
            description = "faults of gateways, of ${COMPLETION-CANDIDATES} (default: all)")
    private List<GatewayFaultKind> kinds = new ArrayList<>();

    @Option(
            names = "--member-faults",
            negatable = true,
            defaultValue = "true",
            fallbackValue = "true",
            description = "whether members are killed, paused and cut off too (${DEFAULT-VALUE})")
    private boolean memberFaults;

    @Option(names = "--rate", description = "most requests in a second (${DEFAULT-VALUE})")
    private int rate = 200;

    @Mixin private VerifyOptions options = new VerifyOptions();

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (rate < 1) {
            throw new IllegalArgumentException("--rate must be at least 1");
        }
        var round =
                new GatewayRound(
                        options.javaOptions(),
                        memberFaults ? MEMBER_FAULTS : Set.of(),
                        kinds.isEmpty() ? EnumSet.allOf(GatewayFaultKind.class) : Set.copyOf(kinds),
                        rate,
                        options.bound());
        return options.run(round, "Leme's gateway and store");
    }
}
