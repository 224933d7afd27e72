package io.leme.launcher.command;

import io.leme.common.cli.CommandSpec;
import io.leme.common.cli.StoreCommands;
import java.util.List;
import java.util.stream.Stream;

/// The declarations of the commands that are clients of a running gateway or store.
public final class ClientCommands {
    private static final String OBJECTS =
            """
            TIME is a time (14:05, 'yesterday 14:05', '2026-12-26 14:05:30', RFC 3339, the
            output of date), an age (10m, 2h30m, 1d, '10 minutes ago'), a revision, the
            name of a change, now or oldest.
            With --keys, --prefix or --endpoints, without a kubeconfig, or if its operand
            begins with a slash or names a key and no type, the command works on one KEY,
            which it finds as 'leme kv' does. In a key, \\xNN stands for a byte.
            * -n --namespace NAME  Namespace (default: that of the context).
            * -A --all-namespaces  Include all namespaces and cluster-scoped objects.
            * --keys  Work on a key, even if it has the name of a type.
            * --prefix  Include all keys that begin with KEY.
            """
                    + SharedFlags.KUBECONFIG
                    + StoreCommands.ENDPOINTS;

    private static final CommandSpec LOG =
            new CommandSpec(
                    "log [TYPE[/NAME]...]",
                    "List who changed which objects or keys, and when",
                    """
                    The newest change comes first. Deleted objects are included.
                    $ leme log deploy/web
                    $ leme log deploy --no-status
                    $ leme log -A --since 10m
                    $ leme log --since 14:00 --until 14:05 -o json
                    $ leme log app/ --prefix -f -n shop
                    * -f --follow  List the oldest change first, and keep printing new ones.
                    * --since TIME  List only changes after this time.
                    * --until TIME  List only changes up to this time.
                    * --limit N
                        Maximum number of changes; 0 is all (default: 100, or all with --since).
                    * --heartbeats  List heartbeats instead of counting them.
                    * --no-status  Omit changes that affect only status or controller bookkeeping.
                    * -o --output text|wide|json = text
                        Output format; wide adds full values and audit IDs.
                    """
                            + OBJECTS);

    private static final CommandSpec GET =
            new CommandSpec(
                    "get [TYPE[/NAME]...]",
                    "Show objects or keys, now or at an earlier time",
                    """
                    $ leme get pods -A --at 14:05
                    $ leme get deploy,pods -l app=web --at 10m -o wide
                    $ leme get configmap/settings --at 1042 -o yaml
                    $ leme get /app/config --at 10m --endpoints 127.0.0.1:2379
                    * --at --rev TIME = now  Time or revision at which to read.
                    * -l --selector LABELS  Label selector, such as app=web,tier!=test.
                    * --field-selector FIELDS  Field selector, such as status.phase=Running.
                    * -o --output table|wide|yaml|json|name|raw = table
                        Output format; yaml is for objects, and raw is the value of a key.
                    * --no-headers  Omit the column headers.
                    --show-managed-fields  Keep managedFields in YAML and JSON.
                    """
                            + OBJECTS);

    private static final CommandSpec DIFF =
            new CommandSpec(
                    "diff [TYPE[/NAME]...]",
                    "Compare objects or keys at two points in time",
                    """
                    $ leme diff deploy/web --since 14:05
                    $ leme diff configmaps --since 1h --until 30m
                    $ leme diff -A --since 'yesterday 18:00'
                    $ leme diff /app/ --prefix --endpoints 127.0.0.1:2379
                    * --since --from TIME = 10m  The earlier time.
                    * --until --to TIME = now  The later time.
                    * -o --output text|json = text  Output format.
                    """
                            + OBJECTS);

    private static final CommandSpec UNDO =
            new CommandSpec(
                    "undo [TYPE[/NAME]...]",
                    "Revert a change to an object or to keys",
                    """
                    Shows the plan and asks for confirmation. By default, reverts the fields of the
                    last change that is not a status update, heartbeat or controller bookkeeping.
                    $ leme undo deploy/web
                    $ leme undo --change 1042.0
                    $ leme undo cm/settings --at 14:05 --dry-run
                    $ leme undo app/ --prefix --at 10m
                    * --change NAME  Change to revert, as listed by leme log. For keys, a revision
                        names all of its changes.
                    * --at --to TIME  Restore the state of this time.
                    * --dry-run  Show and validate the plan, but write nothing.
                    * -y --yes  Do not ask for confirmation. Required without a terminal.
                    * --force  Overwrite later changes to the same fields, and accept the risks that
                        the plan warns of.
                    """
                            + OBJECTS);

    private static final CommandSpec TOP =
            new CommandSpec(
                    "top",
                    "Show request rate and size by prefix and client",
                    """
                    Queries the gateway of the kubeconfig, or with --endpoints the store itself.
                    $ leme top --depth 1 --sort bytes
                    $ leme top --prefix /registry/pods/shop/
                    $ leme top --endpoints 127.0.0.1:2379
                    * --prefix PREFIX  Count only keys with this prefix.
                    * --depth N = 4  Group keys by at most N segments after the prefix.
                    * --sort count|bytes = count  Sort order.
                    * --limit N  Maximum rows per list (default: as many as fit the window, or 10).
                    * --interval DURATION = 2s  Time between updates.
                    * --once  Measure one interval, print and exit. Implied in a pipe.
                    * -o --output text|json = text  Output format; json implies --once.
                    --store NAME = main  Which of the gateway's stores to show.
                    """
                            + SharedFlags.KUBECONFIG
                            + StoreCommands.ENDPOINTS);

    private static final CommandSpec CONSOLE =
            new CommandSpec(
                    "console",
                    "Print a one-time sign-in link for the web console",
                    """
                    The link signs in as the user of the kubeconfig. With --endpoints, this command
                    serves the console of a store on localhost until it is interrupted.
                    $ leme console --context staging
                    $ leme console --endpoints 127.0.0.1:2379
                    --console-port N = 0  With --endpoints, the local port; 0 is any free one.
                    """
                            + SharedFlags.KUBECONFIG
                            + StoreCommands.ENDPOINTS);

    private static final CommandSpec STATUS =
            new CommandSpec(
                    "status",
                    "Show the health of a cluster, and how to mend it",
                    """
                    Exits with 1 if something needs attention. Needs no quorum, and with the data
                    directory of 'leme up' no gateway either.
                    $ leme status
                    $ leme status --data-dir /var/lib/leme -o json
                    $ leme status --endpoints 127.0.0.1:2379
                    * -o --output text|json = text  Output format.
                    """
                            + SharedFlags.KUBECONFIG
                            + StoreCommands.ENDPOINTS);

    public static final List<CommandSpec> ALL =
            Stream.concat(
                            Stream.of(KvCommands.KV, LOG, GET, DIFF, UNDO, STATUS, TOP, CONSOLE),
                            KvCommands.ALIASES.stream())
                    .toList();

    private ClientCommands() {}
}
