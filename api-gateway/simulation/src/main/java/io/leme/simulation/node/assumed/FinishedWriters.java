package io.leme.simulation.node.assumed;

import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.simulation.informer.ControllerContext;
import io.leme.simulation.informer.Informer;
import io.leme.simulation.node.assumed.AssumptionStore.Assumption;
import java.util.ArrayList;
import java.util.List;

/// Finds what a pod that succeeds would have written. That has to happen before anybody sees it
/// succeed, because Helm then deletes a hook and its role.
record FinishedWriters(ControllerContext context, ApiClient client) {
    private static final List<String> HOOKS = List.of("helm.sh/hook", "argocd.argoproj.io/hook");

    List<Assumption> of(KubeObject pod) {
        PodCommands commands = PodCommands.ofAll(pod);
        AccountRights rights = rights(pod);
        List<Assumption> found = new ArrayList<>();
        for (ConfigKind kind : ConfigKind.values()) {
            for (String name : written(pod.namespace(), kind, commands, rights)) {
                found.add(new Assumption(kind, name, AssumptionStore.writerOf(pod)));
            }
        }
        return found;
    }

    /// If a pod names objects, only those are assumed, so that a misspelt reference still fails.
    private List<String> written(
            String namespace, ConfigKind kind, PodCommands commands, AccountRights rights) {
        List<String> names = new ArrayList<>(commands.names(kind));
        boolean creates = rights.mayCreate(kind);
        rights.names(kind).stream()
                .filter(name -> creates || rights.mayChange(kind, name))
                .forEach(names::add);
        boolean any = creates && (names.isEmpty() || commands.computesName(kind));
        Informer objects = context.informer(kind.api());
        names.removeIf(
                name -> objects.get(namespace, name).isPresent() && !rights.mayChange(kind, name));
        if (any) {
            names.add(AssumptionStore.ANY);
        }
        return names;
    }

    /// Reads no roles for the account `default` unless the pod is a hook, because most Jobs use it.
    private AccountRights rights(KubeObject pod) {
        NamespacedName account = NamespaceRights.accountOf(pod);
        return account.name().equals("default") && !isHook(pod)
                ? AccountRights.NONE
                : new NamespaceRights(client, pod.namespace()).of(account);
    }

    private boolean isHook(KubeObject pod) {
        KubeObject object =
                pod.controller()
                        .filter(owner -> owner.is(ApiKind.JOB))
                        .flatMap(job ->
                                context.informer(ApiKind.JOB).get(pod.namespace(), job.name()))
                        .orElse(pod);
        return HOOKS.stream().anyMatch(each -> object.annotation(each).isPresent());
    }
}
