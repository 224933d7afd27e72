package io.leme.launcher.flag.access;

import io.leme.gateway.config.KubeletSettings;
import io.leme.launcher.flag.option.FlagChecks;
import io.leme.launcher.flag.option.Option;
import io.leme.launcher.flag.option.OptionValues;
import java.util.List;
import java.util.Optional;

/// The options of `leme gateway` about its connections to kubelets.
public final class KubeletOptions {
    private static final Option CERTIFICATE =
            new Option("--kubelet-client-certificate", "FILE", "Client certificate for kubelets.");
    private static final Option KEY =
            new Option("--kubelet-client-key", "FILE", "Its private key.");
    private static final Option AUTHORITY =
            new Option(
                    "--kubelet-certificate-authority",
                    "FILE",
                    "Authority of the kubelets' certificates (default: they are not verified).");
    private static final Option ADDRESS_TYPES =
            new Option(
                    "--kubelet-preferred-address-types",
                    "TYPE[,TYPE...]",
                    String.join(",", KubeletSettings.STANDARD.addressTypes()),
                    "Which address of a node to connect to.");
    private static final Option TIMEOUT =
            new Option(
                    "--kubelet-timeout",
                    "DURATION",
                    KubeletSettings.STANDARD.timeout().toSeconds() + "s",
                    "Time limit for opening a connection to a kubelet.");

    public static final List<Option> ALL =
            List.of(CERTIFICATE, KEY, AUTHORITY, ADDRESS_TYPES, TIMEOUT);

    private KubeletOptions() {}

    public static KubeletSettings settings(OptionValues values, FlagChecks checks) {
        return new KubeletSettings(
                checks.keyPair(values, CERTIFICATE, KEY).map(files -> () -> files),
                checks.file(AUTHORITY.name(), values.path(AUTHORITY)),
                values.list(ADDRESS_TYPES),
                values.duration(TIMEOUT),
                Optional.empty());
    }
}
