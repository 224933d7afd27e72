package io.leme.store.config;

import io.leme.common.cli.CommandLine;
import io.leme.common.cli.StoreCommands;
import io.leme.store.config.ClusterSettings.MemberAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// All settings of a member, which are consistent with each other.
///
/// @param existing whether the member joins a running cluster (etcd: `--initial-cluster-state
///   existing`)
/// @param added whether the member was added later, and is not a founder
/// @param discovery how to find the other founders, which `cluster` lacks until then
/// @param warnings lines for the log
public record StoreSettings(
        ClusterSettings cluster,
        MemberSettings member,
        boolean existing,
        boolean added,
        Optional<DiscoverySettings> discovery,
        List<String> warnings) {
    public StoreSettings {
        warnings = List.copyOf(warnings);
    }

    /// These settings with the identity that a running cluster has provided for an added member.
    ///
    /// @param known the members of the cluster, including this one
    public StoreSettings asAdded(long memberId, long clusterId, List<MemberAddress> known) {
        return withIdentity(memberId, clusterId, known, true);
    }

    /// These settings with the identity of a founder whose first start had other flags.
    public StoreSettings asFounder(long memberId, long clusterId, List<MemberAddress> founders) {
        return withIdentity(memberId, clusterId, founders, false);
    }

    /// These settings with the initial members that discovery has found. This member takes the peer
    /// URLs that were found for it, because its certificate has their host names.
    ///
    /// @param initialCluster in the syntax of `--initial-cluster`
    /// @throws InvalidSettingsException when it is malformed, or lacks this member
    public StoreSettings discovered(String initialCluster) {
        List<String> problems = new ArrayList<>();
        Map<String, List<URI>> found =
                UrlFlags.members(initialCluster, what -> problems.add("discovery: " + what));
        List<URI> own = found.getOrDefault(member.name(), List.of());
        if (own.isEmpty()) {
            problems.add(
                    "discovery: cannot find local member \"%s\" in %s"
                            .formatted(member.name(), initialCluster));
        }
        if (!problems.isEmpty()) {
            throw new InvalidSettingsException(problems);
        }
        List<MemberAddress> founders = BootstrapIds.members(found, cluster.token());
        StoreSettings listed =
                new StoreSettings(
                        cluster, member.withPeerUrls(own), existing, added, discovery, warnings);
        return listed.asFounder(
                BootstrapIds.memberId(own, cluster.token()),
                BootstrapIds.clusterId(founders.stream().map(MemberAddress::id).toList()),
                founders);
    }

    private StoreSettings withIdentity(
            long memberId, long clusterId, List<MemberAddress> members, boolean wasAdded) {
        return new StoreSettings(
                cluster.knownAs(clusterId, members),
                member.withId(memberId),
                existing,
                wasAdded,
                discovery,
                warnings);
    }

    /// The action that a command line requests.
    public sealed interface Request {
        record Start(StoreSettings settings) implements Request {}

        /// Prints a text and exits.
        record Print(String text) implements Request {}
    }

    /// Parses a command line and an environment.
    ///
    /// @throws InvalidSettingsException with all problems
    public static Request parse(List<String> arguments, Map<String, String> environment) {
        return parse(commandLine(arguments), environment);
    }

    public static Request parse(CommandLine line, Map<String, String> environment) {
        return SettingsReader.read(line, environment);
    }

    public static CommandLine commandLine(List<String> arguments) {
        return CommandLine.parse(StoreCommands.STORE, arguments, FlagValues::undeclared);
    }
}
