package io.leme.launcher.cli;

import io.leme.common.cli.CommandLine;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.machinery.meta.format.NameRules;
import io.leme.machinery.pki.IdentityFiles;
import java.io.IOException;
import java.io.PrintStream;
import java.util.Map;

/// `leme env`: prints shell settings that make `kubectl`, `etcdctl` and `curl` reach a running
/// `leme up`.
public record EnvCommand(PrintStream out, Map<String, String> environment)
        implements CommandRunner.Command {
    /// The gateway takes the namespace from such a name, and the user from the certificate.
    private static final String USER = "namespace/%s:certificate";

    @Override
    public void run(CommandLine line) throws IOException {
        UpDataDirectory data = UpDataDirectory.of(line.check());
        boolean forKeys = line.isOn("--keys");
        String namespace = line.text("--namespace");
        line.need("--keys", "--namespace");
        if (!NameRules.dnsLabel(namespace).isEmpty()) {
            line.problem("--namespace", "is not the name of a namespace");
        }
        UpEndpoints endpoints = UpEndpoints.read(data);
        IdentityFiles admin = data.identity("admin");
        export("KUBECONFIG", data.kubeconfig());
        export("ETCDCTL_ENDPOINTS", forKeys ? endpoints.gateway() : endpoints.store());
        export("ETCDCTL_CACERT", data.authority());
        export("ETCDCTL_CERT", admin.certificate());
        export("ETCDCTL_KEY", admin.key());
        export("LEME_URL", endpoints.gateway());
        export("LEME_CURL", data.curlConfig());
        // Unset rather than empty, because etcdctl refuses a flag beside its variable.
        if (forKeys) {
            out.println("unset ETCDCTL_USER ETCDCTL_PASSWORD");
            if (!namespace.equals("default")) {
                export("ETCDCTL_USER", USER.formatted(namespace));
            }
        } else if (environment.getOrDefault("ETCDCTL_USER", "").matches(USER.formatted(".*"))) {
            out.println("unset ETCDCTL_USER");
        }
    }

    private void export(String name, Object value) {
        out.println("export " + name + "=" + quoted(value.toString()));
    }

    /// Quotes text so that every shell of the Bourne family reads it as one word.
    static String quoted(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }
}
