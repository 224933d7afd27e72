package io.leme.store.config.flag;

/// The output of `--help`.
public final class HelpText {
    private HelpText() {}

    public static String text() {
        StringBuilder text =
                new StringBuilder(
                        """
                        Usage: leme store [flags]
                          Starts a member of the replicated store, which speaks etcd's v3 API.

                          --version   Print the version and end.
                          -h, --help  Print this text and end.

                          --in-memory            For tests: keep the data in memory, in place of
                                                 --data-dir, and delete it at the end.
                          --exit-on-stdin-close  For tests: end when standard input ends, as it
                                                 does when the starting process dies.

                        Every flag can also be given by its environment variable, ETCD_ and the
                        flag in capitals: --data-dir is ETCD_DATA_DIR. Flags beat the environment.

                        """);
        for (Flag flag : Flag.values()) {
            text.append("  --").append(flag.spelling());
            if (!flag.defaultValue().isEmpty()) {
                text.append(" '").append(flag.defaultValue()).append('\'');
            }
            text.append("\n      ").append(flag.help()).append('\n');
        }
        return text.toString();
    }
}
