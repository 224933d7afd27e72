package io.leme.launcher.cli;

import io.leme.common.cli.CommandLine;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.machinery.pki.IdentityFiles;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;

/// `leme env`: prints shell settings that make `kubectl`, `etcdctl` and `curl` reach a running
/// `leme up`.
public record EnvCommand(PrintStream out) implements CommandRunner.Command {
    @Override
    public void run(CommandLine line) throws IOException {
        UpDataDirectory data = UpDataDirectory.of(line.check());
        UpEndpoints endpoints = UpEndpoints.read(data);
        Path keys = data.keys();
        var admin = new IdentityFiles(keys.resolve("admin.crt"), keys.resolve("admin.key"));
        export("KUBECONFIG", data.kubeconfig());
        export("ETCDCTL_ENDPOINTS", endpoints.store());
        export("ETCDCTL_CACERT", keys.resolve("ca.crt"));
        export("ETCDCTL_CERT", admin.certificate());
        export("ETCDCTL_KEY", admin.key());
        export("LEME_URL", endpoints.gateway());
        export("LEME_CURL", data.curlConfig());
    }

    private void export(String name, Object value) {
        out.println("export " + name + "=" + quoted(value.toString()));
    }

    /// Quotes text so that every shell of the Bourne family reads it as one word.
    static String quoted(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }
}
