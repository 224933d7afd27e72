package io.leme.launcher.command;

import io.leme.common.cli.CommandSpec;

/// The declarations of `leme backup` and `leme restore`.
public final class BackupCommands {
    public static final CommandSpec BACKUP =
            new CommandSpec(
                    "backup FILE",
                    "Save data, keys and settings in one encrypted file",
                    """
                    Run it on a machine of 'leme up'. It is verified, and replaces only an older
                    backup of the same cluster and key.
                    $ leme backup leme.backup --key-file backup.key --create-key
                    * --key-file FILE  Key that encrypts the backup. Required.
                    * --create-key  Generate that file if it does not exist.
                    * --data-dir DIR  Data directory (default: that of $KUBECONFIG, or ./leme-data).
                    --kubeconfig FILE  Use the data directory that has this kubeconfig.
                    """);

    public static final CommandSpec RESTORE =
            new CommandSpec(
                    "restore [FILE]",
                    "Make a data directory of 'leme up' from a backup",
                    """
                    Start it at any address, and invite further machines. The restore is refused
                    while a machine of the backup's cluster runs.
                    $ leme restore leme.backup --key-file backup.key --data-dir /var/lib/leme
                    $ leme restore --archive-url s3://backups/prod --key-file archive.key
                    * --key-file FILE  Keys that decrypt the backup. Required.
                    * --data-dir DIR  New or empty directory (default: ./leme-data).
                    * --rehearsal  Make a copy that serves only on loopback, beside the cluster.
                    * --archive-url --archive URL  Read a continuous archive instead of FILE.
                    * --at TIME  Time to restore from it, such as 14:05 (default: the latest).
                    --timeline NAME  Timeline of the archive.
                    --bump-revision N  Add N to the revision and drop the history; 0 does neither
                        (default: beyond any that was used).
                    --ignore-later-revocations  Do not read the end of the archive, so that
                        access which has ended after that time comes back.
                    """);

    private BackupCommands() {}
}
