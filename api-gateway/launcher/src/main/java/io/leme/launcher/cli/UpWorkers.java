package io.leme.launcher.cli;

import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.RangeOptions;
import io.leme.common.file.DurableFiles;
import io.leme.controllers.certificate.WorkerInstaller;
import io.leme.controllers.config.ControlPlaneMachine;
import io.leme.controllers.config.JoinCredentials;
import io.leme.controllers.config.WorkerSettings;
import io.leme.controllers.informer.ControllerContext;
import io.leme.gateway.server.GatewayServer;
import io.leme.gateway.server.StartupException;
import io.leme.launcher.cluster.WorkerCluster;
import io.leme.launcher.flag.SavedFlags;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.launcher.flag.UpSettings;
import io.leme.launcher.machine.MachineFiles;
import io.leme.machinery.pki.PemFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.UUID;

/// The steps of a start that concern real nodes.
final class UpWorkers {
    private static final String LOST_PODS =
            "kubelets would remove all pods. Put it back, or run 'leme snapshot restore"
                    + " --up-data-dir'";

    private UpWorkers() {}

    /// Refuses to make anew the keys that the nodes of this directory depend on. One without a
    /// store is left to [FirstStart].
    static void requireNothingLost(UpDataDirectory data) throws IOException {
        if (Files.notExists(data.workersMarker())
                || (!EmbeddedStore.existsIn(data.store()) && !LocalMembers.existIn(data))) {
            return;
        }
        requireKeys(data);
        if (new MachineFiles(data)
                        .flags()
                        .filter(flags -> flags.isOn("--encrypt-secrets"))
                        .isPresent()
                && !Files.exists(data.encryption())) {
            throw lost(data, data.encryption().toString(), "no Secret could be read. Put it back");
        }
    }

    /// Refuses a store that starts but holds no cluster, as with another prefix.
    static void requireObjects(UpDataDirectory data, UpStore store) {
        if (Files.notExists(data.workersMarker())) {
            return;
        }
        String prefix = store.access().prefix() + "/";
        var namespaces = KeyRange.prefix(ByteSequence.utf8(prefix + "namespaces/"));
        var first = RangeOptions.standard().withLimit(1);
        if (store.client().kv().range(namespaces, first).first().isEmpty()) {
            throw lost(data, "the data under --etcd-prefix " + prefix, LOST_PODS);
        }
    }

    /// A CA with neither of its files is no loss, because that is how a new one is asked for.
    private static void requireKeys(UpDataDirectory data) {
        for (String name : List.of("service-accounts.key", "service-accounts.crt")) {
            Path file = data.keys().resolve(name);
            if (file.toFile().length() == 0) {
                throw lost(data, file.toString(), "all pods would be locked out. Put it back");
            }
        }
        for (Path folder : List.of(data.keys(), data.keys().resolve(UpKeys.SIGNER))) {
            Path file = folder.resolve("ca.crt");
            if (!Files.exists(folder)
                    || (!Files.exists(file) && Files.exists(folder.resolve("ca.key")))) {
                throw lost(data, file.toString(), "all nodes would be locked out. Put it back");
            }
        }
    }

    private static StartupException lost(UpDataDirectory data, String what, String advice) {
        return new StartupException(
                ("%s has served real nodes, but %s is missing, so %s. To start without it,"
                                + " delete %s and give all flags again")
                        .formatted(data.root(), what, advice, data.workersMarker()));
    }

    /// Saves the flags. Release 0.4 saved none, so the add-ons say what it was started with.
    private static WorkerSettings remember(UpSettings settings, ControllerContext root)
            throws IOException {
        var files = new MachineFiles(settings.data());
        SavedFlags flags = settings.machine().flags();
        WorkerSettings workers = settings.workers().orElseThrow();
        if (files.flags().isEmpty() && !flags.shared().containsKey("--image-repository")) {
            String installed =
                    WorkerInstaller.installedRepository(root).orElse(workers.imageRepository());
            if (!installed.equals(workers.imageRepository())) {
                flags = flags.withShared("--image-repository", installed);
                workers = workers.withImageRepository(installed);
            }
        }
        files.saveFlags(flags);
        return flags.shared().containsKey("--cluster-cidr")
                ? workers
                : WorkerInstaller.withInstalledNetwork(root, workers);
    }

    /// The configuration for `kubeadm join`. Its token is not printed, because logs keep the
    /// output.
    static Path joinFile(UpDataDirectory data) {
        return data.root().resolve("join.yaml");
    }

    static JoinCredentials serve(GatewayServer gateway, UpSettings settings)
            throws IOException, InterruptedException {
        UpDataDirectory data = settings.data();
        WorkerCluster cluster = WorkerCluster.servedBy(gateway);
        ControllerContext root = cluster.components().root();
        if (!Files.exists(data.workersMarker())) {
            List<String> simulated = WorkerInstaller.simulatedState(root);
            if (!simulated.isEmpty()) {
                throw new StartupException(
                        "--workers: the cluster in %s has %s; name a new --data-dir"
                                .formatted(data.root(), String.join(" and ", simulated)));
            }
        }
        WorkerSettings workers = remember(settings, root);
        if (data.workersMarker().toFile().length() == 0) {
            DurableFiles.writePublic(data.workersMarker(), UUID.randomUUID().toString());
        }
        var machine =
                new ControlPlaneMachine(
                        Files.readString(data.workersMarker()),
                        data.authority(),
                        UpKeys.signer(data).authorityFiles(),
                        data.identity("service-accounts").certificate());
        var join =
                JoinCredentials.create(
                        workers.nodeEndpoint(gateway.address().getPort()),
                        PemFiles.certificates(data.authority()).getFirst(),
                        Clock.systemUTC().instant().plus(workers.tokenTtl()),
                        new SecureRandom());
        DurableFiles.writeSecret(joinFile(data), join.configuration());
        cluster.start(workers, machine, join, settings.gateway().controllers());
        cluster.components().awaitIdle(UpCommand.NODES_WAIT);
        return join;
    }
}
