package io.leme.launcher.flag;

import io.leme.gateway.config.Activity;
import io.leme.gateway.config.AnonymousAccess;
import io.leme.gateway.config.ApiSettings;
import io.leme.gateway.config.ApiSettings.TokenNames;
import io.leme.gateway.config.AuthorizationMode;
import io.leme.gateway.config.AuthorizationSettings;
import io.leme.launcher.flag.access.AccessOptions;
import io.leme.launcher.flag.access.TokenOptions;
import io.leme.launcher.flag.option.FlagChecks;
import io.leme.launcher.flag.option.Option;
import io.leme.launcher.flag.option.OptionValues;
import io.leme.machinery.meta.format.IpAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The options of `leme gateway` about what its API allows and provides.
final class ApiOptions {
    private static final Option ADVERTISED =
            new Option(
                    "--advertise-address",
                    "IP",
                    "Address by which pods and nodes reach the gateway (default: derived from"
                            + " --bind-address).");
    private static final Option ANONYMOUS =
            Option.ofSwitch(
                    "--anonymous-auth",
                    "",
                    "Whether requests without credentials are the user system:anonymous, or refused"
                            + " (default: they may read health and version).");
    private static final Option ENDPOINTS =
            Option.ofSwitch(
                    "--enable-aggregator-routing",
                    "false",
                    "Reach the services of webhooks and aggregated API servers at their"
                            + " endpoints, not at their cluster IPs.");
    private static final Option DNS_FIRST =
            Option.ofSwitch(
                    "--resolve-services-by-dns",
                    "false",
                    "Ask this machine's DNS for those services first. Not inside another"
                            + " cluster, whose services it knows.");

    private static final Option RULE_AGE =
            new Option(
                    "--max-rule-age",
                    "DURATION",
                    ApiSettings.DEFAULT_MAX_RULE_AGE.toSeconds() + "s",
                    "How long cached roles and policies are used while the store does not confirm"
                            + " them, at least 1s; 0s is no limit.");

    /// Those that `leme up` has too.
    static final List<Option> ROUTING = List.of(ENDPOINTS, DNS_FIRST);

    static final List<Option> ALL = List.of(ADVERTISED, ANONYMOUS, ENDPOINTS, DNS_FIRST, RULE_AGE);

    private ApiOptions() {}

    static ApiSettings settings(OptionValues values, List<String> problems, List<String> notices) {
        var checks = new FlagChecks(problems);
        AuthorizationSettings authorization = AccessOptions.authorization(values, checks);
        TokenNames tokens = TokenOptions.names(values, problems, notices);
        return new ApiSettings(
                advertisedAddress(values, problems),
                ServiceOptions.settings(values, checks, notices),
                authorization,
                anonymous(values, authorization, notices),
                AdmissionOptions.settings(values, checks, notices),
                ReleaseOptions.settings(values, checks, notices),
                tokens,
                TokenOptions.bootstrap(values),
                AccessOptions.providers(values, checks, tokens.issuers()),
                routing(values),
                maxRuleAge(values, problems),
                ServingOptions.activity(values, checks, Activity.Upkeep.UNLESS_TAKEN_OVER, true));
    }

    private static Duration maxRuleAge(OptionValues values, List<String> problems) {
        Duration age = values.duration(RULE_AGE);
        if (!age.isZero() && age.compareTo(Duration.ofSeconds(1)) < 0) {
            problems.add(RULE_AGE.name() + " must be at least 1s, or 0s for no limit");
        }
        return age;
    }

    static ApiSettings.ServiceRouting routing(OptionValues values) {
        return new ApiSettings.ServiceRouting(values.isOn(ENDPOINTS), values.isOn(DNS_FIRST));
    }

    private static Optional<String> advertisedAddress(OptionValues values, List<String> problems) {
        String text = values.text(ADVERTISED);
        if (text.isEmpty()) {
            return Optional.empty();
        }
        Optional<IpAddress> address = IpAddress.parse(text);
        if (address.isEmpty()) {
            problems.add(ADVERTISED.name() + ": " + text + " is not an IP address");
        }
        return address.filter(each -> !each.address().isAnyLocalAddress()).map(IpAddress::toString);
    }

    /// As in kube-apiserver, `AlwaysAllow` never applies to anonymous callers.
    private static AnonymousAccess anonymous(
            OptionValues values, AuthorizationSettings authorization, List<String> notices) {
        if (!values.isGiven(ANONYMOUS)) {
            return AnonymousAccess.HEALTH_AND_VERSION;
        }
        if (!values.isOn(ANONYMOUS)) {
            return AnonymousAccess.NONE;
        }
        if (authorization instanceof AuthorizationSettings.ByFlags flags
                && flags.modes().contains(AuthorizationMode.ALWAYS_ALLOW)) {
            notices.add(
                    ANONYMOUS.name() + " has no effect with the authorization mode AlwaysAllow");
            return AnonymousAccess.HEALTH_AND_VERSION;
        }
        return AnonymousAccess.BY_ROLES;
    }
}
