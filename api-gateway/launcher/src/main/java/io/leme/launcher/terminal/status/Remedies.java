package io.leme.launcher.terminal.status;

import io.leme.gateway.history.store.StoreHealth.MemberHealth;

/// The advice that depends on the setup.
///
/// @param directory the data directory of `leme up`, or a placeholder
record Remedies(ClusterSetup setup, String directory) {
    String logOf(String member) {
        return switch (setup) {
            case LOCAL -> directory + "/members/" + member + ".log";
            case SINGLE -> "the log of 'leme up'";
            case MACHINES, SEPARATE -> "the log of " + member;
        };
    }

    String reachStore() {
        return setup == ClusterSetup.SEPARATE
                ? "Check the store's URLs and certificates, and start its members with "
                        + "their usual flags."
                : "Start 'leme up --data-dir "
                        + directory
                        + "' with its usual flags; if it runs, read its log."
                        + (setup == ClusterSetup.MACHINES
                                ? " The other machines may be serving: run 'leme status' there."
                                : "");
    }

    String reachGateway() {
        return setup == ClusterSetup.SEPARATE
                ? "Start it; if it runs, check the kubeconfig and read its log. 'leme "
                        + "status' with --data-dir or --endpoints asks the store itself."
                : "Start 'leme up' on its machine with its usual flags; if it runs, read its log.";
    }

    /// @param mayReplace whether a healthy quorum has its data, and could remove it
    String bringBack(MemberHealth member, boolean mayReplace) {
        if (setup == ClusterSetup.LOCAL) {
            return "'leme up' restarts a member that has ended. If this lasts, read "
                    + logOf(member.name())
                    + ".";
        }
        return (setup == ClusterSetup.SEPARATE ? "Start it" : "Start 'leme up' on that machine")
                + ", or check the network."
                + (mayReplace ? " Only if it is gone for good, " + replace(member) : "");
    }

    private String replace(MemberHealth member) {
        return setup == ClusterSetup.SEPARATE
                ? "run 'etcdctl member remove " + member.id() + "', then 'etcdctl member add'."
                : "run 'leme member remove " + member.name() + "', then 'leme member invite'.";
    }

    String regainQuorum(String survivor) {
        if (setup == ClusterSetup.LOCAL) {
            return "Wait for the members to restart; they keep their data.";
        }
        return ("Bring the others back; they may even be serving behind a broken network."
                        + " Only if they are gone for good, stop all members, copy the data"
                        + " directory of %s, and start it once with %s."
                        + " Writes that never reached it are then lost.")
                .formatted(
                        survivor,
                        setup == ClusterSetup.SEPARATE
                                ? "the flag --force-new-cluster"
                                : "'leme up --force-new-cluster'");
    }

    String makeRoom(boolean disarm) {
        return "Enlarge the disk or --quota-backend-bytes, and run 'etcdctl defrag --cluster'"
                + (disarm ? " and 'etcdctl alarm disarm'." : ".")
                + credentials();
    }

    String mendCorruption(MemberHealth member, boolean hasOthers) {
        return "Keep its data directory, and read "
                + logOf(member.name())
                + ". "
                + (hasOthers && setup != ClusterSetup.LOCAL
                        ? "If 'etcdctl endpoint hashkv --cluster' shows that it alone differs, "
                                + replace(member)
                                + " End with 'etcdctl alarm disarm'."
                                + credentials()
                        : "If its data is damaged, restore a backup into a new directory with "
                                + (setup == ClusterSetup.SEPARATE
                                        ? "'leme snapshot restore'."
                                        : "'leme restore FILE --key-file KEY'."));
    }

    String takeBackup() {
        return setup == ClusterSetup.SEPARATE
                ? "Take a backup with 'leme snapshot save FILE'."
                : "Take a backup with 'leme backup FILE --key-file KEY'.";
    }

    private String credentials() {
        return setup == ClusterSetup.SEPARATE
                ? ""
                : (" etcdctl needs the variables of 'leme env', but "
                                + "ETCDCTL_CERT=%1$s/pki/operator.crt and "
                                + "ETCDCTL_KEY=%1$s/pki/operator.key.")
                        .formatted(directory);
    }

    String renew(String file) {
        if (setup == ClusterSetup.SEPARATE) {
            return "Put a renewed certificate into that file; the server reloads it.";
        }
        return file.matches(".*\\b(ca|client-authorities)\\.crt")
                ? "Run 'leme ca replace'."
                : "'leme up' should have renewed it: read its log, and check that machine's clock.";
    }
}
