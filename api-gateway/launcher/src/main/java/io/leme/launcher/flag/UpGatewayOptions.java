package io.leme.launcher.flag;

import io.leme.common.cli.CommandLine;
import io.leme.gateway.config.Activity;
import io.leme.gateway.config.ApiSettings;
import io.leme.gateway.config.HistoryRetention;
import io.leme.gateway.config.KubeletSettings;
import io.leme.gateway.config.SniCertificate;
import io.leme.machinery.pki.IdentityFiles;
import java.util.List;
import java.util.Optional;

/// Reads those flags of `leme up` that `leme gateway` has too. Some have other defaults here, and
/// configured keys are used beside the generated ones, on which the machines depend.
final class UpGatewayOptions {
    private static final String VERIFYING_KEYS = "--service-account-key-file";

    private UpGatewayOptions() {}

    static UpSettings.Gateway settings(
            CommandLine line, ApiSettings api, HistoryRetention history) {
        if (line.isOn("--encrypt-secrets")
                && line.path("--encryption-provider-config").isPresent()) {
            line.problem("--encrypt-secrets and --encryption-provider-config exclude each other");
        }
        if (line.list(VERIFYING_KEYS).size() > 1) {
            line.problem(VERIFYING_KEYS + " takes one file here, which may hold several keys");
        }
        Optional<IdentityFiles> certificate =
                FlagChecks.keyPair(line, "--tls-cert-file", "--tls-private-key-file");
        List<SniCertificate> named =
                certificate.stream().map(files -> new SniCertificate(files, List.of())).toList();
        return new UpSettings.Gateway(
                WorkerOptions.gatewayHost(line),
                api,
                StoreOptions.prefix(line),
                StoreOptions.storage(line, history),
                line.isOn("--encrypt-secrets"),
                AuditOptions.settings(line),
                RequestOptions.settings(line, named),
                kubelets(line),
                certificate,
                FlagChecks.file(line, "--client-ca-file"),
                FlagChecks.file(line, VERIFYING_KEYS),
                FrontProxyOptions.settings(line),
                GatewayOptions.isDebug(line));
    }

    /// Prefers addresses to names, as kubeadm does.
    private static KubeletSettings kubelets(CommandLine line) {
        KubeletSettings given = GatewayOptions.kubelets(line);
        return new KubeletSettings(
                given.identity(),
                given.authority(),
                line.isGiven("--kubelet-preferred-address-types")
                        ? given.addressTypes()
                        : List.of("InternalIP", "ExternalIP", "Hostname"),
                given.timeout(),
                given.boundUser());
    }

    /// @param backup whether the store holds a backup or a live copy of another cluster
    static ApiSettings api(
            CommandLine line, boolean backup, boolean simulated, Optional<String> address) {
        Activity.Upkeep upkeep =
                backup && !simulated ? Activity.Upkeep.NONE : Activity.Upkeep.ALWAYS;
        Activity activity =
                ApiOptions.activity(line, upkeep, !backup || line.isOn("--call-servers"));
        if (simulated && !activity.writable()) {
            line.problem("--read-only and --nodes exclude each other");
        }
        if (line.isGiven("--follow")) {
            activity = new Activity(false, Activity.Upkeep.NONE, activity.callsServers());
        }
        ApiSettings given = ApiOptions.settings(line);
        ApiSettings.ServiceRouting routing = given.routing();
        ApiSettings standard =
                backup ? ApiSettings.ofBackup(routing) : ApiSettings.ofCluster(simulated, routing);
        // Services are called at their endpoints, because a control plane may have no kube-proxy.
        boolean endpoints =
                routing.endpoints()
                        || (line.isOn("--workers") && !line.isGiven("--enable-aggregator-routing"));
        boolean authorizes =
                line.isGiven("--authorization-mode") || line.isGiven("--authorization-config");
        return new ApiSettings(
                address,
                given.services(),
                (authorizes ? given : standard).authorization(),
                (line.isGiven("--anonymous-auth") || ApiOptions.allowsAll(given.authorization())
                                ? given
                                : standard)
                        .anonymous(),
                given.admission(),
                given.release(),
                given.tokens(),
                (line.isGiven("--enable-bootstrap-token-auth") ? given : standard)
                        .bootstrapTokens(),
                given.providers(),
                new ApiSettings.ServiceRouting(endpoints, routing.dnsFirst(), routing.egress()),
                given.maxRuleAge(),
                activity);
    }
}
