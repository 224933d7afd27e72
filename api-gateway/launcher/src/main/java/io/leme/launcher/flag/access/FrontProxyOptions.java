package io.leme.launcher.flag.access;

import io.leme.gateway.config.FrontProxySettings;
import io.leme.gateway.config.ProxyHeaders;
import io.leme.launcher.flag.option.FlagChecks;
import io.leme.launcher.flag.option.Option;
import io.leme.launcher.flag.option.OptionValues;
import io.leme.machinery.pki.IdentityFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The options of `leme gateway` about proxies in front of it, and aggregated API servers behind
/// it.
public final class FrontProxyOptions {
    private static final Option CERTIFICATE =
            new Option(
                    "--proxy-client-cert-file",
                    "FILE",
                    "Client certificate for aggregated API servers (default: made with"
                            + " the other keys in --data-dir).");
    private static final Option KEY =
            new Option("--proxy-client-key-file", "FILE", "Its private key.");
    private static final Option AUTHORITY =
            new Option(
                    "--requestheader-client-ca-file",
                    "FILE",
                    "Authority of that certificate, and of those of proxies that name"
                            + " the user in headers.");
    private static final Option NAMES =
            new Option(
                    "--requestheader-allowed-names",
                    "NAME[,NAME...]",
                    "Common names of such certificates (default: all).");
    private static final Option USER =
            new Option(
                    "--requestheader-username-headers",
                    "NAME[,NAME...]",
                    "Headers with the user's name, such as X-Remote-User (default: no"
                            + " proxy is believed).");
    private static final Option UID =
            new Option(
                    "--requestheader-uid-headers",
                    "NAME[,NAME...]",
                    "Headers with the user's UID; X-Remote-Uid has to be among them.");
    private static final Option GROUPS =
            new Option(
                    "--requestheader-group-headers",
                    "NAME[,NAME...]",
                    "Headers with the user's groups, such as X-Remote-Group.");
    private static final Option EXTRA =
            new Option(
                    "--requestheader-extra-headers-prefix",
                    "PREFIX[,PREFIX...]",
                    "Of headers with more about the user, such as X-Remote-Extra-.");

    public static final List<Option> ALL =
            List.of(CERTIFICATE, KEY, AUTHORITY, NAMES, USER, UID, GROUPS, EXTRA);

    private FrontProxyOptions() {}

    public static Optional<FrontProxySettings> settings(
            OptionValues values, FlagChecks checks, List<String> notices) {
        Optional<IdentityFiles> identity = checks.keyPair(values, CERTIFICATE, KEY);
        Optional<Path> authority = checks.file(AUTHORITY.name(), values.path(AUTHORITY));
        if (values.path(CERTIFICATE).isPresent()) {
            checks.requireTogether(
                    CERTIFICATE.name(), true, AUTHORITY.name(), authority.isPresent());
        }
        List<String> names = names(values, NAMES, checks);
        var headers =
                new ProxyHeaders(
                        headers(values, USER, checks),
                        headers(values, UID, checks),
                        headers(values, GROUPS, checks),
                        headers(values, EXTRA, checks));
        if (!headers.user().isEmpty() && authority.isEmpty()) {
            notices.add(
                    "No effect of "
                            + USER.name()
                            + " without "
                            + AUTHORITY.name()
                            + ": no proxy is believed");
        }
        if (!headers.uid().isEmpty()
                && headers.uid().stream().noneMatch("X-Remote-Uid"::equalsIgnoreCase)) {
            checks.problems()
                    .add(UID.name() + " lacks X-Remote-Uid, which aggregated API servers get");
        }
        return authority.map(file -> new FrontProxySettings(identity, file, names, headers));
    }

    private static List<String> headers(OptionValues values, Option option, FlagChecks checks) {
        return names(values, option, checks).stream().map(String::strip).toList();
    }

    /// Refuses empty entries, because a list of nothing else would allow every name.
    private static List<String> names(OptionValues values, Option option, FlagChecks checks) {
        if (values.all(option).stream()
                .filter(value -> !value.isEmpty())
                .flatMap(value -> Stream.of(value.split(",", -1)))
                .anyMatch(String::isBlank)) {
            checks.problems().add("empty value in " + option.name());
        }
        return values.list(option);
    }
}
