package io.leme.bench;

import io.leme.bench.cluster.ClusterCertificates;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// Runs `leme bench certificates`: writes what a cluster with TLS on this machine needs.
@Command(
        name = "certificates",
        description = {
            "Writes certificates for a cluster with TLS on this machine: ca.crt, and member.crt and"
                    + " member.key for localhost and 127.0.0.1. Members can use them on both ports,"
                    + " and clients as well.",
            "What is there already is kept."
        },
        mixinStandardHelpOptions = true)
final class CertificatesCommand implements Callable<Integer> {
    @Parameters(paramLabel = "DIR", description = "directory of the files")
    private Path directory = Path.of("");

    @Override
    public Integer call() {
        var _ = ClusterCertificates.create(directory);
        return 0;
    }
}
