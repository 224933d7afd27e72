package io.leme.launcher.command;

/// Flags that the commands of several classes declare.
final class SharedFlags {
    static final String KUBECONFIG =
            """
            # Connection to the gateway
            * --kubeconfig FILE
                Kubeconfig to use (default: $KUBECONFIG, ~/.kube/config or leme-data/kubeconfig).
            * --context NAME  Kubeconfig context to use.
            --data-dir DIR  Use the cluster that has this data directory.
            --as USER  User to impersonate.
            --as-group GROUP  Group to impersonate. May be repeated.
            """;

    private SharedFlags() {}
}
