package io.leme.launcher.command;

import io.leme.common.cli.CommandSpec;
import io.leme.common.cli.FlagSpec;
import io.leme.common.cli.StoreCommands;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// Gives `leme up` the flags of `leme gateway` and `leme store`. Those that it sets itself are
/// declared too, but hidden, so that it can refuse them with a reason.
public final class UpFlags {
    private static final String STORE_SECTION = "Store: ";

    private record Owned(Pattern flags, String reason) {
        static Owned parse(String line) {
            String[] parts = line.split(": ", 2);
            return new Owned(Pattern.compile("--(?:" + parts[0] + ")"), parts[1]);
        }
    }

    /// Each line has a pattern of flags, and the reason why `leme up` refuses them.
    private static final List<Owned> OWNED =
            """
            etcd-(servers|cafile|certfile|keyfile): its gateway uses the member of its machine
            etcd-servers-overrides: a backup has to hold all data of the cluster
            cert-dir: its keys are in --data-dir
            service-account-signing-key-file: all machines share that key, which 'leme ca replace' \
            replaces; --service-account-key-file adds others that verify
            config-file: its own file is that of --config
            version: 'leme version' prints it
            (listen|advertise)-(client|client-http|peer)-urls|initial-advertise-peer-urls: they \
            follow from --bind-address, --advertise-address, --client-port and --peer-port
            initial-cluster.*|discovery.*|odd-voters: machines join with --join
            (peer-)?(cert-file|key-file|trusted-ca-file|client-cert-auth|auto-tls)|\
            (peer|client)-cert-allowed-.*|peer-client-(cert|key)-file|self-signed-cert-validity: \
            it issues and renews the certificates of the store
            (writer|operator)-identity|auth-token.*|bcrypt-cost: the store knows its clients by \
            those certificates, and only the gateway writes
            unsafe-no-fsync: only --in-memory gives up durability
            auto-compaction-.*: the gateway compacts, as far as --history-retention allows
            follow-(forward-writes|view): its --follow serves a read-only view
            log-.*|enable-log-rotation: the store shares the log of the gateway; see \
            --logging-format and -v
            """
                    .lines()
                    .map(Owned::parse)
                    .toList();

    private UpFlags() {}

    /// @param own the declarations that take precedence
    static String after(String own, CommandSpec gateway) {
        Set<String> known = new HashSet<>();
        new CommandSpec("", "", own).flags().forEach(flag -> known.add(flag.name()));
        return own
                + missing(gateway, "", known)
                + missing(StoreCommands.STORE, STORE_SECTION, known);
    }

    private static String missing(CommandSpec command, String prefix, Set<String> known) {
        var text = new StringBuilder();
        for (FlagSpec flag : command.flags()) {
            if (known.add(flag.name())) {
                text.append("# " + prefix + flag.section() + "\n")
                        .append(whyOwned(flag.name()).isPresent() ? "! " : "")
                        .append(flag.declaration() + "\n");
            }
        }
        return text.toString();
    }

    /// Why `leme up` refuses a flag; empty if it takes it.
    public static Optional<String> whyOwned(String flag) {
        for (Owned owned : OWNED) {
            if (owned.flags().matcher(flag).matches()) {
                return Optional.of(owned.reason());
            }
        }
        return Optional.empty();
    }

    /// Whether a flag of `leme up` is passed on to its members as it is.
    public static boolean isOfStore(FlagSpec flag) {
        return flag.section().startsWith(STORE_SECTION)
                || flag.name().matches("--(archive-.*|follow.*|listen-metrics-urls)");
    }
}
