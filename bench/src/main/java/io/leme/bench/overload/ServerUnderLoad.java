package io.leme.bench.overload;

import io.leme.bench.cluster.DataDirectory;
import io.leme.bench.cluster.LocalGateway;
import io.leme.bench.cluster.ProcessUsage;
import io.leme.bench.http.ApiEndpoint;
import io.leme.bench.http.KubeconfigFile;
import io.leme.bench.http.OutgoingRequest;
import io.leme.bench.load.Target;
import java.io.IOException;
import java.io.StringReader;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A `leme up` with its two users. Closing it ends the process and deletes the data.
final class ServerUnderLoad implements AutoCloseable {
    private static final Pattern REQUEST_BYTES =
            Pattern.compile("(?m)^leme_memory_used_bytes\\{part=\"requests\",?} (\\S+)");

    private final Path directory;
    private final LocalGateway process;
    private final ApiEndpoint admin;
    private final ApiUser heavyUser;
    private final ApiUser ordinaryUser;

    private ServerUnderLoad(Path directory, LocalGateway process)
            throws IOException, InterruptedException {
        this.directory = directory;
        this.process = process;
        this.admin = KubeconfigFile.read(process.kubeconfig());
        this.heavyUser = ApiUser.create(admin);
        this.ordinaryUser = ApiUser.create(admin);
    }

    static ServerUnderLoad start(List<String> javaOptions, Path parent)
            throws IOException, InterruptedException {
        Path directory = DataDirectory.create(parent);
        LocalGateway process = null;
        try {
            process = LocalGateway.startWithStore(directory, javaOptions);
            return new ServerUnderLoad(directory, process);
        } catch (IOException | InterruptedException | RuntimeException e) {
            if (process != null) {
                process.close();
            }
            DataDirectory.delete(directory);
            throw e;
        }
    }

    LocalGateway process() {
        return process;
    }

    ApiUser heavyUser() {
        return heavyUser;
    }

    ApiUser ordinaryUser() {
        return ordinaryUser;
    }

    /// The store's JSON gateway, for reads.
    ApiEndpoint storeJson() throws IOException {
        return new ApiEndpoint(
                "store", storeUrl(), admin.trust(), admin.client(), Optional.empty());
    }

    /// The store, with the gateway's certificate, because it accepts writes with no other.
    Target store() throws IOException {
        Path keys = process.kubeconfig().resolveSibling("pki");
        var tls =
                new Target.Tls(
                        keys.resolve("ca.crt"),
                        Optional.of(keys.resolve("gateway.crt")),
                        Optional.of(keys.resolve("gateway.key")));
        return new Target(List.of(storeUrl()), Optional.of(tls));
    }

    private URI storeUrl() throws IOException {
        var endpoints = new Properties();
        Path file = process.kubeconfig().resolveSibling("endpoints.properties");
        endpoints.load(new StringReader(Files.readString(file)));
        return URI.create(endpoints.getProperty("store", ""));
    }

    /// The message of a failure, with the end of the server's log.
    String explain(Exception failure) {
        return failure.getMessage() + "; the server's log ends with:\n" + process.logTail();
    }

    /// Causes a full collection.
    MemoryUse memory() throws IOException, InterruptedException {
        if (!process.isAlive()) {
            return MemoryUse.UNKNOWN;
        }
        long resident = ProcessUsage.of(process.processId()).residentBytes();
        return new MemoryUse(process.liveHeapBytes(), resident);
    }

    /// The bytes that requests hold of the gateway's budget.
    long requestBytes() throws IOException, InterruptedException {
        Matcher found =
                REQUEST_BYTES.matcher(
                        ordinaryUser.call(OutgoingRequest.get("/metrics").accepting("text/plain")));
        if (!found.find()) {
            throw new IOException("the server does not report the memory of requests");
        }
        return (long) Double.parseDouble(found.group(1));
    }

    @Override
    public void close() throws IOException {
        heavyUser.close();
        ordinaryUser.close();
        process.close();
        DataDirectory.delete(directory);
    }
}
