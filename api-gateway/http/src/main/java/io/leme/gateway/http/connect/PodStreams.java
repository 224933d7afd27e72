package io.leme.gateway.http.connect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.Request;
import io.leme.gateway.http.connect.Kubelet.CommandRequest;
import io.leme.gateway.http.forward.ForwardedBody;
import io.leme.gateway.http.request.Query;
import io.leme.gateway.http.session.Subprotocols;
import io.leme.gateway.http.wire.UpgradeRequest;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.TextList;
import io.leme.machinery.meta.option.PodLogOptions;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.view.ContainerView;
import io.leme.machinery.view.PodView;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Checks requests for the logs, processes and ports of pods, and hands them to their kubelets.
record PodStreams(ObjectTargets targets, StreamBudget budget) {
    Reply log(NamespacedName name, Request request) {
        Query query = request.query();
        var options = PodLogOptions.parse(query, name.name());
        ObjectNode pod = targets.get("pods", name);
        String container = container(pod, query.text("container"));
        if (!new PodView(pod).isScheduled()) {
            return new Reply.Full(Reply.NO_CONTENT, List.of(), new byte[0]);
        }
        Kubelet kubelet = kubelet(pod);
        boolean verified = !query.flag("insecureSkipTLSVerifyBackend").orElse(false);
        Supplier<InputStream> log = () -> kubelet.log(pod, container, options, verified);
        return budget.open(request, kubelet.keptBytes(pod), () -> send(log, request));
    }

    private static Reply send(Supplier<InputStream> log, Request request) {
        Optional<UpgradeRequest> upgrade =
                UpgradeRequest.of(request).filter(UpgradeRequest::isWebSocket);
        if (upgrade.isPresent()) {
            return Subprotocols.log(upgrade.get(), log);
        }
        return new Reply.Stream(Reply.OK, List.of(), new ForwardedBody(log.get()))
                .with("content-type", "text/plain");
    }

    /// @param subresource `exec`, `attach` or `portforward`
    Reply connect(String subresource, NamespacedName name, ObjectNode options, Request request) {
        ObjectNode pod = targets.get("pods", name);
        if (subresource.equals("portforward")) {
            Kubelet kubelet = kubelet(pod);
            return budget.open(
                    request,
                    kubelet.keptBytes(pod),
                    () ->
                            kubelet.portForward(
                                    pod, ConnectOptions.ports(options), upgrade(request)));
        }
        String container = container(pod, options.path("container").asText(""));
        Kubelet kubelet = kubelet(pod);
        UpgradeRequest upgrade = upgrade(request);
        Optional<List<String>> command =
                subresource.equals("exec")
                        ? Optional.of(TextList.of(options.path("command")))
                        : Optional.empty();
        var asked = new CommandRequest(pod, container, ConnectOptions.streams(options), command);
        return budget.open(request, kubelet.keptBytes(pod), () -> kubelet.command(asked, upgrade));
    }

    private Kubelet kubelet(ObjectNode pod) {
        String node = new PodView(pod).nodeName();
        if (node.isEmpty()) {
            throw ApiErrors.badRequest(
                    "pod " + ObjectMeta.of(pod).name() + " does not have a host assigned");
        }
        return targets.kubelet(node);
    }

    private static UpgradeRequest upgrade(Request request) {
        return UpgradeRequest.of(request)
                .orElseThrow(() -> ApiErrors.badRequest("Upgrade request required"));
    }

    /// @param asked may be empty if the pod has only one container
    private static String container(ObjectNode pod, String asked) {
        JsonNode spec = pod.path("spec");
        if (asked.isEmpty() && spec.path("containers").size() == 1) {
            return spec.at("/containers/0/name").asText();
        }
        List<String> names = ContainerView.all(spec).map(ContainerView::name).toList();
        String name = ObjectMeta.of(pod).name();
        if (asked.isEmpty()) {
            throw ApiErrors.badRequest(
                    "a container name must be specified for pod %s, choose one of: [%s]"
                            .formatted(name, String.join(" ", names)));
        }
        if (!names.contains(asked)) {
            throw ApiErrors.badRequest("container " + asked + " is not valid for pod " + name);
        }
        return asked;
    }
}
