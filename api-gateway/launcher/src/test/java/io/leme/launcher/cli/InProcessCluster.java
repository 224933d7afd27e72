package io.leme.launcher.cli;

import io.leme.common.lifecycle.Closer;
import io.leme.launcher.flag.UpSettings;
import io.leme.launcher.process.RawClient;
import io.leme.launcher.process.SharedKeys;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// `leme up` in this process.
public final class InProcessCluster implements AutoCloseable {
    private final Closer closer = new Closer();
    private final RawClient client;
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    /// @param data its data directory
    public InProcessCluster(Path data, String... flags) throws Exception {
        List<String> all =
                new ArrayList<>(
                        List.of(
                                "--data-dir=" + data,
                                "--gateway-port=0",
                                "--client-port=0",
                                "--peer-port=0"));
        all.addAll(List.of(flags));
        SharedKeys.in(data.resolve("pki"));
        var out = new PrintStream(output);
        new UpCommand(out, out, closer::add).run(UpSettings.commandLine(all));
        client = closer.add(RawClient.of(Files.readString(data.resolve("kubeconfig"))));
    }

    String banner() {
        return output.toString(StandardCharsets.UTF_8);
    }

    /// Of the administrator.
    public RawClient client() {
        return client;
    }

    /// The body of the response to the administrator.
    String get(String path) throws Exception {
        return client.get(path).body();
    }

    @Override
    public void close() {
        closer.close();
    }
}
