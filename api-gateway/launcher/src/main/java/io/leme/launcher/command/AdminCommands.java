package io.leme.launcher.command;

import io.leme.common.cli.CommandSpec;
import java.util.List;

/// The declarations of the commands with which an administrator changes a cluster of `leme up`.
public final class AdminCommands {
    private static final CommandSpec INVITE =
            new CommandSpec(
                    "member invite",
                    "Print the command with which one more machine joins",
                    """
                    Its token works once, and gives full control of the cluster.
                    $ leme member invite
                    $ leme member invite --ttl 10m --token-file token
                    * --ttl DURATION = 1h  Lifetime of the token.
                    * --token-file FILE  New file for the token, or - to print only the token
                        (default: leme-RANDOM.token).
                    """
                            + SharedFlags.KUBECONFIG);

    private static final CommandSpec REMOVE =
            new CommandSpec(
                    "member remove NAME",
                    "Remove a machine, unless that would lose the quorum",
                    """
                    The machine stops if it still runs. 'leme status' lists the names.
                    $ leme member remove cp-2
                    """
                            + SharedFlags.KUBECONFIG);

    private static final CommandSpec REPLACE =
            new CommandSpec(
                    "ca replace",
                    "Sign with new CAs and a new token key, and trust old and new",
                    """
                    All machines must run. The command can be interrupted and repeated.
                    $ leme ca replace
                    """
                            + SharedFlags.KUBECONFIG);

    private static final CommandSpec FINISH =
            new CommandSpec(
                    "ca finish",
                    "Stop trusting the keys from before 'leme ca replace'",
                    """
                    Older kubeconfigs, certificates and service account tokens stop working.
                    $ leme ca finish
                    * -y --yes  Do not ask for confirmation.
                    """
                            + SharedFlags.KUBECONFIG);

    private static final CommandSpec KUBECONFIG =
            new CommandSpec(
                    "kubeconfig [USER]",
                    "Print a kubeconfig for a user, or list or revoke certificates",
                    """
                    The user has the rights that RBAC gives, and no access to the store.
                    A revocation holds on all gateways within 10 s, also for open connections.
                    $ leme kubeconfig alice --group developers > alice.kubeconfig
                    $ leme kubeconfig --list
                    $ leme kubeconfig --revoke alice
                    * --group NAME  Group of the user. May be repeated.
                    * --ttl DURATION = 8760h  Lifetime of the certificate.
                    * --server URL  Address in the kubeconfig (default: that of
                        --control-plane-endpoint, or else of the gateway).
                    * --list  List the issued certificates that have not expired.
                    * --revoke SERIAL_OR_USER  Revoke one certificate, or all that a user has so
                        far, of any CA.
                    * --unlisted  With --revoke, accept a name that the cluster does not know.
                    --certificates-only  With --revoke, succeed although the user may also have a
                        token or an identity provider.
                    * -o --output table|json = table  Output format of --list.
                    """
                            + SharedFlags.KUBECONFIG);

    public static final List<CommandSpec> ALL =
            List.of(
                    new CommandSpec(
                            "member",
                            "Invite or remove a machine",
                            "$ leme member invite\n",
                            INVITE,
                            REMOVE),
                    KUBECONFIG,
                    new CommandSpec(
                            "ca",
                            "Replace the CAs without downtime",
                            "$ leme ca replace\n",
                            REPLACE,
                            FINISH));

    private AdminCommands() {}
}
