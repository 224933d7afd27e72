package io.leme.bench;

import io.leme.bench.gateway.http.KubeconfigFile;
import io.leme.bench.gateway.train.GatewayTraining;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Runs `leme bench train-gateway`: the load under which the launcher records the AOT cache of the
/// gateway.
@Command(
        name = "train-gateway",
        hidden = true,
        description = "Sends a fixed number of the requests of real clients to an API server.",
        mixinStandardHelpOptions = true)
final class TrainGatewayCommand implements Callable<Integer> {
    @Option(
            names = "--against",
            required = true,
            paramLabel = "KUBECONFIG",
            description = "of a server that is thrown away afterwards")
    private Path against = Path.of("kubeconfig");

    @Override
    public Integer call() throws IOException, InterruptedException {
        GatewayTraining.run(KubeconfigFile.read(against), 1);
        return 0;
    }
}
