package io.leme.test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Keeps the fabric8 clients that are built without settings away from the developer's cluster, by
/// the system property that the library prefers to `KUBECONFIG` and `~/.kube/config`.
///
/// The property is never given back, because libraries build such clients before and after a test
/// too: java-operator-sdk deletes custom resource definitions with one.
final class DefaultClients {
    private static final String SWITCH = "leme.defaultClient";
    private static final String NO_CLUSTER =
            """
            apiVersion: v1
            kind: Config
            current-context: none
            contexts: [{name: none, context: {cluster: none, user: none}}]
            users: [{name: none, user: {}}]
            clusters:
            - name: none
              cluster: {server: "https://default-client-built-outside-a-leme-test.invalid"}
            """;

    private static final boolean HAS_FABRIC8 =
            DefaultClients.class.getResource("/io/fabric8/kubernetes/client/Config.class") != null;

    /// Of the tests and servers that run. The last one is in force.
    private static final Deque<Path> KUBECONFIGS = new ArrayDeque<>();

    private static @Nullable Path noCluster;

    private DefaultClients() {}

    private static boolean areRedirected() {
        return HAS_FABRIC8 && !System.getProperty(SWITCH, "").equals("off");
    }

    /// Lets default clients reach no cluster, unless they are directed to one.
    static synchronized void guard() {
        if (areRedirected()) {
            Path kubeconfig = KUBECONFIGS.isEmpty() ? noCluster() : KUBECONFIGS.getLast();
            System.setProperty("kubeconfig", kubeconfig.toString());
        }
    }

    /// Gives default clients a kubeconfig, until the result is run.
    static Runnable directTo(Supplier<Path> kubeconfig) {
        if (!areRedirected()) {
            return () -> {};
        }
        warnUnless("kubernetes.master", "");
        warnUnless("kubernetes.auth.tryKubeConfig", "true");
        Path file = kubeconfig.get();
        add(file);
        return () -> remove(file);
    }

    private static synchronized void add(Path kubeconfig) {
        KUBECONFIGS.add(kubeconfig);
        guard();
    }

    private static synchronized void remove(Path kubeconfig) {
        KUBECONFIGS.removeLastOccurrence(kubeconfig);
        guard();
    }

    /// Such a setting is not replaced, because it also applies to clients with a kubeconfig of
    /// their own.
    private static void warnUnless(String property, String harmless) {
        String variable = property.toUpperCase(Locale.ROOT).replace('.', '_');
        String value = System.getProperty(property, System.getenv().getOrDefault(variable, ""));
        if (!value.isEmpty() && !value.equalsIgnoreCase(harmless)) {
            System.err.printf(
                    "leme: a default fabric8 client may reach another cluster, because %s or %s is"
                            + " %s; unset it, or set %s=off%n",
                    property, variable, value, SWITCH);
        }
    }

    /// A file that exists, because fabric8 would otherwise use the service account of its pod.
    private static Path noCluster() {
        if (noCluster == null) {
            try {
                Path file = Files.createTempFile("leme-no-cluster", ".yaml");
                file.toFile().deleteOnExit();
                noCluster = Files.writeString(file, NO_CLUSTER);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return noCluster;
    }
}
