package io.leme.launcher.flag;

import io.leme.common.cli.CommandLine;
import io.leme.gateway.server.AdvertisedAddress;
import io.leme.machinery.meta.format.IpAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// How `leme up` replicates its store.
///
/// @param address at which other machines reach this one; empty without `--bind-address`
/// @param alternativeNames further hosts for the server's certificate
/// @param loadBalancer `HOST[:PORT]` of all gateways
/// @param members the number of member processes on this machine; empty to keep that of the data
///   directory
/// @param forced whether this member goes on without the others
/// @param revisionBump what it then adds to its revision, if that is given
/// @param localSettings whether it ignores the settings of the cluster
/// @param acceptsOlderKeys whether it serves data that had newer keys
/// @param singleMachineFlag a given flag that rules out other machines
/// @param flags the given ones that a machine of a cluster remembers
public record MachineSettings(
        String name,
        Optional<String> address,
        List<String> alternativeNames,
        Optional<String> loadBalancer,
        OptionalInt members,
        boolean forced,
        OptionalLong revisionBump,
        boolean localSettings,
        boolean acceptsOlderKeys,
        Optional<String> singleMachineFlag,
        SavedFlags flags) {
    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9.-]{0,62}");

    public static boolean isName(String text) {
        return NAME.matcher(text).matches();
    }

    static MachineSettings of(CommandLine line) {
        List<String> names = new ArrayList<>(TlsOptions.alternativeNames(line));
        names.addAll(TlsOptions.alternativeNames(line, JoinOptions.OWN_NAMES));
        Optional<String> balancer = line.optional("--control-plane-endpoint");
        balancer.map(each -> each.replaceFirst(":[0-9]+$", "")).ifPresent(names::add);
        Optional<String> address = address(line);
        address.ifPresent(names::add);
        line.need("--force-new-cluster", "--bump-revision");
        return new MachineSettings(
                name(line).orElse("leme"),
                address,
                names,
                balancer,
                members(line),
                line.isOn("--force-new-cluster"),
                line.optionalCount("--bump-revision"),
                line.isOn("--local-settings"),
                line.isOn("--accept-older-keys"),
                Stream.concat(
                                Stream.of("--nodes", "--from", "--follow").filter(line::isGiven),
                                Stream.of("--in-memory", "--simulation-api").filter(line::isOn))
                        .findFirst(),
                SavedFlags.of(line));
    }

    static Optional<String> name(CommandLine line) {
        Optional<String> name = line.optional("--name");
        if (name.isPresent() && !isName(name.get())) {
            line.problem("--name", "is not of up to 63 lower-case letters, digits, '-' and '.'");
        }
        return name;
    }

    static Optional<String> address(CommandLine line) {
        Optional<String> advertised = line.optional("--advertise-address");
        if (!line.isOn("--workers")) {
            line.need("--bind-address", "--advertise-address");
            if (advertised.isPresent() && IpAddress.parse(advertised.get()).isEmpty()) {
                line.problem("--advertise-address", "is not an IP address");
            }
        }
        if (!line.isGiven("--bind-address")) {
            return Optional.empty();
        }
        String host = advertised.orElse(line.text("--bind-address"));
        return IpAddress.parse(host).filter(each -> each.address().isAnyLocalAddress()).isEmpty()
                ? Optional.of(host)
                : new AdvertisedAddress(
                                new InetSocketAddress(host, 0), Optional.empty(), Optional.empty())
                        .host();
    }

    private static OptionalInt members(CommandLine line) {
        if (!line.isGiven("--members")) {
            return OptionalInt.empty();
        }
        if (!Set.of("1", "3", "5").contains(line.text("--members"))) {
            line.problem("--members", "is not 1, 3 or 5");
            return OptionalInt.empty();
        }
        int members = line.number("--members");
        if (members > 1) {
            line.exclude(
                    "--members",
                    "--from",
                    "--follow",
                    "--name",
                    "--force-new-cluster",
                    "--listen-metrics-urls",
                    "--wal-dir");
        }
        return OptionalInt.of(members);
    }
}
