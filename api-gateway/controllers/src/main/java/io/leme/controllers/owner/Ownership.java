package io.leme.controllers.owner;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.Controller;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.InformerEvent;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.machinery.workqueue.IndependentSteps;
import io.leme.machinery.workqueue.ParallelRequests;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Finds the objects of an owner: adopts orphans that match, and releases its objects that no
/// longer do.
///
/// @param finalizers that an object gets in the same write in which it is adopted
public record Ownership(ApiClient client, Informer dependents, List<String> finalizers) {
    public Ownership(ApiClient client, Informer dependents) {
        this(client, dependents, List.of());
    }

    /// Makes a controller sync an owner when one of its objects changes, and when an orphan appears
    /// that it may adopt.
    public void watch(ControllerContext context, Controller controller, Informer owners) {
        context.listen(dependents, change -> controller.enqueueOwners(change, owners.kind()));
        controller.watchRelated(dependents, change -> adopters(owners, change));
    }

    /// The owners whose selector matches an object that has just appeared without a controller,
    /// lost its controller, or got other labels.
    public static List<KubeObject> adopters(Informer owners, InformerEvent change) {
        KubeObject object = change.object();
        if (object.controller().isPresent()
                || change instanceof InformerEvent.Deleted
                || !affectsClaim(change)) {
            return List.of();
        }
        return owners.in(object.namespace()).stream()
                .filter(owner -> object.matches(owner.podSelector()))
                .toList();
    }

    /// False for an update that leaves the controller and the labels as they are.
    public static boolean affectsClaim(InformerEvent change) {
        return change.affects(KubeObject::controller) || change.affects(KubeObject::labels);
    }

    /// Claims the objects that the selector of the owner matches.
    public List<KubeObject> claim(KubeObject owner) {
        LabelSelector selector = owner.podSelector();
        return claim(owner, object -> object.matches(selector));
    }

    /// @param belongs whether an object is to be the owner's
    /// @return the objects that the owner controls afterwards
    public List<KubeObject> claim(KubeObject owner, Predicate<KubeObject> belongs) {
        List<KubeObject> claimed = new ArrayList<>();
        List<KubeObject> strays = new ArrayList<>();
        for (KubeObject object : dependents.controlledBy(owner)) {
            if (belongs.test(object)) {
                claimed.add(object);
            } else if (!owner.isTerminating()) {
                strays.add(object);
            }
        }
        var requests = new IndependentSteps();
        ParallelRequests.attempt(requests, strays, stray -> release(owner, stray));
        List<KubeObject> orphans = dependents.orphans(owner.namespace());
        orphans.removeIf(object -> object.isTerminating() || !belongs.test(object));
        if (!orphans.isEmpty() && !owner.isTerminating()) {
            requireAlive(owner);
            Set<NamespacedName> known =
                    claimed.stream().map(KubeObject::key).collect(Collectors.toSet());
            orphans.removeIf(orphan -> known.contains(orphan.key()));
            List<KubeObject> shared = Collections.synchronizedList(claimed);
            ParallelRequests.attempt(
                    requests, orphans, orphan -> adopt(owner, orphan).ifPresent(shared::add));
        }
        requests.finish();
        return claimed;
    }

    /// Asks the server, because the informer may not know yet that the owner was deleted with
    /// `--cascade=orphan`, and the garbage collector would delete what it adopts.
    private void requireAlive(KubeObject owner) {
        if (client.reread(owner).filter(fresh -> !fresh.isTerminating()).isEmpty()) {
            throw ApiErrors.of(StatusReason.CONFLICT, owner + " has just been deleted");
        }
    }

    private Optional<KubeObject> adopt(KubeObject owner, KubeObject orphan) {
        ObjectNode patch = owner.reference().control(JsonNodeFactory.instance.objectNode());
        finalizers.forEach(each -> patch.withArray("/metadata/finalizers").add(each));
        return client.patchIfPresent(orphan, "", patch);
    }

    private void release(KubeObject owner, KubeObject object) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.withArray("/metadata/ownerReferences")
                .addObject()
                .put("$patch", "delete")
                .put("uid", owner.uid());
        client.patchIfPresent(object, "", patch);
    }
}
