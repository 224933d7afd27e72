package io.leme.launcher.terminal;

import io.leme.client.LemeClient;
import io.leme.client.error.ErrorFamily;
import io.leme.client.error.StoreException;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyRange;
import io.leme.common.cli.CommandLine;
import io.leme.common.cli.UsageException;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.launcher.terminal.api.ClusterOptions;
import io.leme.launcher.terminal.api.GatewayKeys;
import io.leme.launcher.terminal.api.TerminalFailure;
import io.leme.launcher.terminal.api.UpAddresses;
import io.leme.launcher.terminal.key.SelectedKeys;
import io.leme.launcher.terminal.text.Terminal;
import io.leme.launcher.terminal.top.EndpointOptions;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Chooses the server of a command on keys, a store or a gateway, in the order that `leme help kv`
/// gives. A line that could reach a store before gateways had keys still reaches it.
///
/// @param key as typed
/// @param range the key or the prefix
record KeyServerChoice(CommandLine line, Terminal terminal, ByteSequence key, KeyRange range) {
    /// Longer than a store's own timeout, whose error says more.
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

    private static final ByteSequence OBJECTS = ByteSequence.utf8("/registry/");

    /// A client, and whether it is known to be of a gateway.
    record Server(LemeClient client, boolean isGateway) {}

    /// @param triesDefaultStore whether a store on etcd's default port is considered
    /// @throws TerminalFailure if there is no server
    Server connect(boolean triesDefaultStore) {
        var endpoints = new EndpointOptions(line);
        var cluster = new ClusterOptions(line);
        if (endpoints.needsGateway(List.of())) {
            return gateway();
        }
        Optional<UpDataDirectory> up =
                cluster.namedDirectory(terminal).or(() -> endpoints.directoryOfVariables(terminal));
        if (up.isPresent()) {
            return storeOrGateway(up.get());
        }
        if (endpoints.namesStore(terminal)) {
            LemeClient client = endpoints.connect(terminal, REQUEST_TIMEOUT);
            return hasNamespace() ? requireGateway(client) : new Server(client, false);
        }
        if (!triesDefaultStore
                || hasNamespace()
                || (isKv() && hasVariable() && cluster.namesLeme(terminal))) {
            return gateway();
        }
        return defaultStoreOrGateway();
    }

    private Server defaultStoreOrGateway() {
        // While that `leme up` runs, the port is its own, and it would log the call without TLS.
        if (localCluster()
                .flatMap(UpAddresses::of)
                .filter(up -> up.store().contains(":2379"))
                .isPresent()) {
            try {
                return gateway();
            } catch (TerminalFailure _) {
                // It has been stopped.
            }
        }
        LemeClient store = new EndpointOptions(line).connect(terminal, REQUEST_TIMEOUT);
        try {
            // It is not retried, so a missing store is noticed at once.
            store.maintenance().status(store.maintenance().endpoints().getFirst());
        } catch (StoreException failure) {
            if (failure.family() == ErrorFamily.NOT_NOW) {
                store.close();
                if (new ClusterOptions(line).hasKubeconfig(terminal)) {
                    return gateway();
                }
                throw new TerminalFailure(failure.text(), GatewayKeys.NO_SERVER);
            }
        }
        return new Server(store, false);
    }

    /// A store would ignore the namespace, and so `del` would take the keys of all. Unlike its
    /// members, gateways have no peer URLs.
    private static Server requireGateway(LemeClient client) {
        try {
            if (client.maintenance().members(false).stream()
                    .allMatch(each -> each.peerUrls().isEmpty())) {
                return new Server(client, true);
            }
        } catch (StoreException failure) {
            client.close();
            throw new TerminalFailure(failure.text());
        }
        client.close();
        throw new UsageException("-n needs a gateway, but the endpoints are those of a store");
    }

    /// The store of `leme up` takes no writes, so keys go to its gateway. Only the commands outside
    /// of `leme kv` still read the keys in which the gateway keeps its objects.
    private Server storeOrGateway(UpDataDirectory data) {
        UpAddresses addresses =
                UpAddresses.of(data)
                        .orElseThrow(() ->
                                new TerminalFailure(
                                        data.root() + " is not a data directory of 'leme up'"));
        boolean mayBeOfStore = key.isEmpty() || key.startsWith(ByteSequence.utf8("/"));
        if (mayBeOfStore && !isKv() && !hasNamespace() && !line.given().contains("--keys")) {
            LemeClient store =
                    new EndpointOptions(line, Optional.of(addresses))
                            .connect(terminal, REQUEST_TIMEOUT);
            if (key.startsWith(OBJECTS) || hasKeys(store)) {
                return new Server(store, false);
            }
            store.close();
        }
        if (!hasVariable()) {
            line.assume("--data-dir", List.of(data.root().toString()));
        }
        return gateway();
    }

    /// True after a failure too, which the command's own call then reports.
    private boolean hasKeys(LemeClient store) {
        try {
            return new SelectedKeys(store, range).exist();
        } catch (StoreException _) {
            return true;
        }
    }

    private Server gateway() {
        localCluster()
                .ifPresent(data -> line.assume("--data-dir", List.of(data.root().toString())));
        return new Server(new ClusterOptions(line).connectToKeys(terminal, REQUEST_TIMEOUT), true);
    }

    /// `./leme-data`, unless a kubeconfig is named or `~/.kube/config` is of a Leme too.
    private Optional<UpDataDirectory> localCluster() {
        var local = new UpDataDirectory(terminal.directory().resolve("leme-data"));
        boolean isNamed =
                hasVariable()
                        || Stream.of("--kubeconfig", "--context", "--data-dir")
                                .anyMatch(line::isGiven);
        if (isNamed || !Files.exists(local.kubeconfig())) {
            return Optional.empty();
        }
        boolean isDefault =
                ClusterOptions.defaultFile(terminal).equals(Optional.of(local.kubeconfig()));
        return Optional.of(local)
                .filter(_ -> isDefault || !new ClusterOptions(line).namesLeme(terminal));
    }

    private boolean hasNamespace() {
        return line.optional("--namespace").isPresent();
    }

    private boolean isKv() {
        return line.command().name().startsWith("kv ");
    }

    private boolean hasVariable() {
        return !terminal.environment().getOrDefault("KUBECONFIG", "").isEmpty();
    }
}
