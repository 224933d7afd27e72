package io.leme.launcher.flag;

import io.leme.common.cli.CommandLine;
import io.leme.gateway.config.Activity;
import io.leme.gateway.config.AdmissionSettings;
import io.leme.gateway.config.AnonymousAccess;
import io.leme.gateway.config.ApiSettings;
import io.leme.gateway.config.ApiSettings.TokenNames;
import io.leme.gateway.config.AuthorizationMode;
import io.leme.gateway.config.AuthorizationSettings;
import io.leme.gateway.config.BuiltInPlugin;
import io.leme.machinery.meta.BuiltInController;
import io.leme.machinery.meta.format.IpAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/// Reads the flags for API behaviour, admission and controllers.
final class ApiOptions {

    private ApiOptions() {}

    static ApiSettings settings(CommandLine line) {

        AuthorizationSettings authorization = AccessOptions.authorization(line);
        TokenNames tokens = TokenOptions.names(line);
        return new ApiSettings(
                advertisedAddress(line),
                ServiceOptions.settings(line),
                authorization,
                anonymous(line, authorization),
                admission(line),
                ReleaseOptions.settings(line),
                tokens,
                line.isOn("--enable-bootstrap-token-auth"),
                AccessOptions.providers(line, tokens.issuers()),
                routing(line).through(FlagChecks.file(line, "--egress-selector-config-file")),
                maxRuleAge(line),
                activity(line, Activity.Upkeep.UNLESS_TAKEN_OVER, true));
    }

    private static Duration maxRuleAge(CommandLine line) {
        Duration age = line.duration("--max-rule-age");
        if (!age.isZero() && age.compareTo(Duration.ofSeconds(1)) < 0) {
            line.problem("--max-rule-age must be at least 1s, or 0s for no limit");
        }
        return age;
    }

    private static ApiSettings.ServiceRouting routing(CommandLine line) {
        return new ApiSettings.ServiceRouting(
                line.isOn("--enable-aggregator-routing"), line.isOn("--resolve-services-by-dns"));
    }

    private static Optional<String> advertisedAddress(CommandLine line) {
        String text = line.text("--advertise-address");
        if (text.isEmpty()) {
            return Optional.empty();
        }
        Optional<IpAddress> address = IpAddress.parse(text);
        if (address.isEmpty()) {
            line.problem("--advertise-address: " + text + " is not an IP address");
        }
        return address.filter(each -> !each.address().isAnyLocalAddress()).map(IpAddress::toString);
    }

    /// As in kube-apiserver, `AlwaysAllow` never applies to anonymous callers.
    private static AnonymousAccess anonymous(
            CommandLine line, AuthorizationSettings authorization) {
        if (!line.isGiven("--anonymous-auth")) {
            return AnonymousAccess.HEALTH_AND_VERSION;
        }
        if (!line.isOn("--anonymous-auth")) {
            return AnonymousAccess.NONE;
        }
        if (allowsAll(authorization)) {
            line.warn("--anonymous-auth has no effect with the authorization mode AlwaysAllow");
            return AnonymousAccess.HEALTH_AND_VERSION;
        }
        return AnonymousAccess.BY_ROLES;
    }

    static boolean allowsAll(AuthorizationSettings authorization) {
        return authorization instanceof AuthorizationSettings.ByFlags flags
                && flags.modes().contains(AuthorizationMode.ALWAYS_ALLOW);
    }

    private static AdmissionSettings admission(CommandLine line) {
        return new AdmissionSettings(
                BuiltInPlugin.parse(
                        line.list("--enable-admission-plugins"),
                        line.list("--disable-admission-plugins"),
                        line.problems(),
                        line.warnings()),
                line.isOn("--allow-privileged"),
                FlagChecks.file(line, "--admission-control-config-file"),
                line.number("--default-not-ready-toleration-seconds"),
                line.number("--default-unreachable-toleration-seconds"));
    }

    /// @param upkeep that applies unless `--controllers` or `--read-only` is given
    static Activity activity(CommandLine line, Activity.Upkeep upkeep, boolean callsServers) {
        boolean chosen = line.isGiven("--controllers");
        if (!line.isOn("--read-only")) {
            return new Activity(true, chosen ? Activity.Upkeep.ALWAYS : upkeep, callsServers);
        }
        line.exclude("--read-only", "--controllers");
        return new Activity(false, Activity.Upkeep.NONE, callsServers);
    }

    static Set<BuiltInController> controllers(CommandLine line) {
        boolean hasNodes =
                line.declares("--nodes") && (line.isGiven("--nodes") || line.isGiven("--workers"));
        if (!hasNodes && BuiltInController.needsNodes(line.list("--controllers"))) {
            line.problem("--controllers names one that needs 'leme up' with --nodes or --workers");
        }
        return BuiltInController.parse(line.list("--controllers"), line.problems());
    }
}
