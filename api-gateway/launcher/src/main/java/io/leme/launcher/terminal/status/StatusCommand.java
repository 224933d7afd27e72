package io.leme.launcher.terminal.status;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.leme.common.cli.CommandLine;
import io.leme.gateway.history.store.MetricsReader;
import io.leme.gateway.history.store.StoreHealth;
import io.leme.gateway.history.store.StoreSurvey;
import io.leme.launcher.terminal.api.ClusterConnection;
import io.leme.launcher.terminal.api.ClusterOptions;
import io.leme.launcher.terminal.api.TerminalFailure;
import io.leme.launcher.terminal.api.UpAddresses;
import io.leme.launcher.terminal.status.StatusReport.Trouble;
import io.leme.launcher.terminal.text.Documents;
import io.leme.launcher.terminal.text.Terminal;
import io.leme.launcher.terminal.top.EndpointOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// `leme status`. It asks the members itself if it has credentials for them, and otherwise has the
/// gateway ask them.
public record StatusCommand(CommandLine line, Terminal terminal) {
    private static final String STORE = "main";
    private static final String ANY_DIRECTORY = "DATA-DIR";

    private enum Format {
        TEXT,
        JSON
    }

    /// @return false if something needs attention
    public boolean run() {
        Format format = line.choice("--output", Format.class);
        StatusReport report = report();
        if (report.stores().stream().anyMatch(StatusCommand::isSilent)) {
            // On a busy machine, loading the classes of the clients uses up the first deadlines.
            report = report();
        }
        switch (format) {
            case TEXT -> new StatusText(terminal.out(), terminal.clock()).print(report);
            case JSON -> Documents.json(new JsonMapper().valueToTree(report), terminal.out());
        }
        return report.problems().isEmpty();
    }

    private static boolean isSilent(StoreHealth store) {
        return store.members().isEmpty()
                && store.errors().stream()
                        .anyMatch(each -> each.matches(".*(in time|timed out|list the members)"));
    }

    private StatusReport report() {
        var endpoints = new EndpointOptions(line);
        var cluster = new ClusterOptions(line);
        if (endpoints.selectsStore(terminal, List.of(), List.of())
                && (endpoints.isGiven() || !cluster.hasKubeconfig(terminal))) {
            return ofStore(endpoints);
        }
        Optional<UpAddresses> up = cluster.dataDirectory(terminal).flatMap(UpAddresses::of);
        if (up.isPresent()) {
            return ofDirectory(up.get(), cluster);
        }
        return cluster.hasKubeconfig(terminal) || endpoints.needsGateway(List.of())
                ? ofGateway(cluster)
                : ofStore(endpoints);
    }

    private StatusReport ofStore(EndpointOptions endpoints) {
        try (MetricsReader metrics = endpoints.metrics(terminal)) {
            StoreHealth store = survey(endpoints, metrics).health(STORE);
            var remedies = new Remedies(ClusterSetup.SEPARATE, ANY_DIRECTORY);
            if (store.members().isEmpty() && !endpoints.namesStore(terminal)) {
                throw new TerminalFailure(
                        "found no kubeconfig and no store: " + store.errors().getFirst(),
                        "Start 'leme up', or name a cluster with --data-dir, "
                                + "--kubeconfig or --endpoints.");
            }
            return diagnose(new StatusReport(List.of(store), List.of(), null, List.of()), remedies);
        }
    }

    private StatusReport ofDirectory(UpAddresses up, ClusterOptions cluster) {
        Path root = up.data().root();
        var remedies =
                new Remedies(
                        ClusterSetup.ofUp(
                                Files.exists(up.data().members()),
                                Files.exists(root.resolve("cluster/machine.json"))),
                        root.toString());
        var endpoints = new EndpointOptions(line, Optional.of(up));
        try (MetricsReader metrics = endpoints.metrics(terminal)) {
            StoreSurvey members = survey(endpoints, metrics);
            if (!Files.exists(up.data().kubeconfig())) {
                List<StoreHealth> stores = List.of(members.health(STORE));
                var unstarted =
                        new Trouble(
                                "The gateway has not started yet.",
                                "It starts when 'leme up' runs and the store has a quorum.",
                                StatusAlert.GATEWAY_DOWN.rule);
                var facts = new StatusReport(stores, List.of(), null, List.of(unstarted));
                return diagnose(facts, remedies);
            }
            try (ClusterConnection api = cluster.connect(terminal)) {
                var gateways = new GatewaySurvey(api);
                return diagnose(gateways.reportWith(List.of(members.health(STORE))), remedies);
            }
        }
    }

    private StatusReport ofGateway(ClusterOptions cluster) {
        try (ClusterConnection api = cluster.connect(terminal)) {
            var survey = GatewaySurvey.askForStores(api);
            var gateways = new GatewaySurvey(api);
            List<StoreHealth> stores =
                    gateways.stores(survey)
                            .map(each -> JsonRecords.list(each, StoreHealth.class))
                            .orElse(List.of());
            return diagnose(
                    gateways.reportWith(stores), new Remedies(gateways.setup(), ANY_DIRECTORY));
        }
    }

    private StoreSurvey survey(EndpointOptions endpoints, MetricsReader metrics) {
        var clients = endpoints.clients(terminal, StoreSurvey.PATIENCE);
        return new StoreSurvey(
                endpoints.urls(terminal), url -> clients.apply(List.of(url)), metrics);
    }

    private StatusReport diagnose(StatusReport facts, Remedies remedies) {
        return StatusDiagnosis.of(facts, remedies, terminal.clock().instant());
    }
}
