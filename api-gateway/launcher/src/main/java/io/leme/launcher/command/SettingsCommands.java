package io.leme.launcher.command;

import io.leme.common.cli.CommandSpec;
import java.util.List;

/// The declarations of the commands that change what all machines of `leme up` share.
public final class SettingsCommands {
    private static final String CHANGE =
            """
            * --dry-run  Check the change, but do not make it.
            """
                    + SharedFlags.KUBECONFIG;

    private static final CommandSpec SHOW =
            new CommandSpec(
                    "settings show",
                    "Print the cluster's settings, and the machines that need a restart",
                    "$ leme settings show\n" + SharedFlags.KUBECONFIG);

    private static final CommandSpec SET =
            new CommandSpec(
                    "settings set [-FLAG...]",
                    "Change flags of 'leme up' for all machines",
                    """
                    Files that they name are copied. Each machine uses them from its next start.
                    $ leme settings set --oidc-issuer-url https://id.example --oidc-client-id leme
                    """
                            + CHANGE);

    private static final CommandSpec UNSET =
            new CommandSpec(
                    "settings unset NAME...",
                    "Give flags their defaults again",
                    "$ leme settings unset token-auth-file\n" + CHANGE);

    private static final CommandSpec APPLY =
            new CommandSpec(
                    "settings apply FILE",
                    "Replace all settings by those of a file for --config",
                    """
                    Flags of one machine, such as its name, are left out.
                    $ leme settings apply leme.yaml
                    """
                            + CHANGE);

    private static final CommandSpec ROTATE =
            new CommandSpec(
                    "encryption rotate",
                    "Encrypt all secrets with a new key, and retire the old one",
                    """
                    Also turns encryption on, which drops the history up to then, because it has
                    secrets in clear. Machines may be off, and none needs a restart.
                    The command can be interrupted and repeated.
                    $ leme encryption rotate
                    """
                            + SharedFlags.KUBECONFIG);

    public static final List<CommandSpec> ALL =
            List.of(
                    new CommandSpec(
                            "settings",
                            "Show or change the settings of all machines",
                            "$ leme settings show\n",
                            SHOW,
                            SET,
                            UNSET,
                            APPLY),
                    new CommandSpec(
                            "encryption",
                            "Rotate the key that encrypts secrets",
                            "$ leme encryption rotate\n",
                            ROTATE));

    private SettingsCommands() {}
}
