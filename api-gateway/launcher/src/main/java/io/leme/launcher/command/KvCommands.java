package io.leme.launcher.command;

import io.leme.common.cli.CommandSpec;
import io.leme.common.cli.StoreCommands;
import java.util.List;
import java.util.stream.Stream;

/// The declarations of `leme kv`.
final class KvCommands {
    private static final String KEYS =
            """
            In a key, \\xNN stands for a byte. 'leme help kv' has servers and exit codes.
            * -n --namespace NAME
                Namespace (default: that of the context or the credentials, or 'default').
            """
                    + SharedFlags.KUBECONFIG
                    + StoreCommands.ENDPOINTS;

    private static final CommandSpec PUT =
            new CommandSpec(
                    "kv put KEY [VALUE]",
                    "Write a key",
                    """
                    Without VALUE, the value is read from standard input.
                    $ leme kv put app/mode fast
                    $ leme kv put workers/a up --ttl 10s --if-absent
                    $ cat config.json | leme kv put app/config --if-revision 7
                    * --ttl DURATION  Delete the key after this time, rounded up to seconds.
                    * --if-absent  Write only if the key does not exist.
                    * --if-revision N  Write only if the key was last changed at this revision.
                    * -o --output text|json = text  Output format.
                    """
                            + KEYS);

    private static final CommandSpec GET =
            new CommandSpec(
                    "kv get KEY",
                    "Print the value of a key",
                    """
                    $ leme kv get app/mode
                    $ leme kv get app/config --at 10m -o json
                    * --at --rev TIME = now  Time or revision at which to read.
                    * -o --output raw|table|wide|json|name = raw
                        Output format; in a pipe, raw is the exact bytes of the value.
                    --no-headers  Omit the column headers.
                    """
                            + KEYS);

    private static final CommandSpec LIST =
            new CommandSpec(
                    "kv list [PREFIX]",
                    "List all keys, or those of a prefix",
                    """
                    $ leme kv list
                    $ leme kv list app/ -n shop -o json
                    * --at --rev TIME = now  Time or revision at which to read.
                    * -o --output table|wide|json|name = table
                        Output format; wide has whole values, and json a line for each key.
                    * --no-headers  Omit the column headers.
                    ! --prefix  Has no effect, but del and watch take it.
                    """
                            + KEYS);

    private static final CommandSpec DEL =
            new CommandSpec(
                    "kv del KEY",
                    "Delete a key, or the keys of a prefix",
                    """
                    $ leme kv del app/mode --if-revision 7
                    $ leme kv del app/ --prefix
                    * --prefix  Delete all keys that begin with KEY.
                    * --if-revision N  Delete only if the key was last changed at this revision.
                    * -y --yes  Allow the empty prefix, which deletes all keys.
                    * -o --output text|json = text  Output format.
                    """
                            + KEYS);

    private static final CommandSpec WATCH =
            new CommandSpec(
                    "kv watch KEY",
                    "Print the changes of keys as they happen",
                    """
                    $ leme kv watch app/ --prefix
                    $ leme kv watch app/mode --rev 2 -o json
                    * --prefix  Watch all keys that begin with KEY.
                    * --rev --from N = 0  First revision to print; 0 is the next one.
                    * -o --output text|json = text  Output format.
                    """
                            + KEYS);

    private static final CommandSpec LOCK =
            new CommandSpec(
                    "kv lock NAME [COMMAND...]",
                    "Hold a lock, until interrupted or while a command runs",
                    """
                    Without COMMAND, prints the lock's key once it is held. A COMMAND follows --,
                    gets the key in LEME_LOCK_KEY and the fencing token in LEME_LOCK_TOKEN, and
                    gives its exit code. If the lock is lost, it gets SIGTERM, and in 5 s SIGKILL.
                    $ leme kv lock backup
                    $ leme kv lock backup --timeout 1m -- ./backup.sh --all
                    * --ttl DURATION = 10s  How long the lock outlives this process if it is killed.
                    * --timeout DURATION  Give up after waiting this long; 0 does not wait.
                    * -o --output text|json = text  Output format; json adds the fencing token.
                    """
                            + KEYS);

    static final CommandSpec KV =
            new CommandSpec(
                    "kv",
                    "Put, get, list, delete, watch or lock keys",
                    """
                    The keys are those of a namespace, or of a store without a gateway. The server
                    is the first of these: that of a flag; that of ETCDCTL_ENDPOINTS, or its gateway
                    after 'leme env'; a cluster named 'leme' in KUBECONFIG; without -n, a store on
                    127.0.0.1:2379 without TLS; that of KUBECONFIG, ./leme-data or ~/.kube/config.
                    Exit codes: 1 failure, 2 invalid command line, 3 the key does not exist,
                    4 a condition has failed or the lock is taken, 5 the lock was lost.
                    $ leme kv put colour red
                    $ leme kv get colour
                    """,
                    PUT,
                    GET,
                    LIST,
                    DEL,
                    WATCH,
                    LOCK);

    /// `leme put`, `del` and `watch`, which help does not list.
    static final List<CommandSpec> ALIASES =
            Stream.of(PUT, DEL, WATCH)
                    .map(each ->
                            new CommandSpec(
                                    each.usage().replace("kv ", ""), "", each.declaration()))
                    .toList();

    private KvCommands() {}
}
