package io.leme.gateway.admission.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.NamespaceLifecycle;
import io.leme.gateway.admission.ObjectLookup;
import io.leme.gateway.admission.pod.PodAdmission;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.view.PodView;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// Sets the service account `default` on new pods that name none, copies the image pull secrets of
/// the account, and mounts a volume with its token unless pod or account opt out. Rejects pods
/// whose account does not exist, or does not allow their secrets.
///
/// The account `default` is created shortly after its namespace. Pods that come earlier wait for it
/// a little, as in Kubernetes.
///
/// @param pause sleeps for a tenth of a second between two lookups of an account
/// @param random for the names of volumes; thread-safe
public record ServiceAccountAdmission(ObjectLookup objects, Runnable pause, RandomGenerator random)
        implements AdmissionPlugin {
    private static final GroupVersionResource ACCOUNTS =
            new GroupVersionResource("", "v1", "serviceaccounts");
    private static final String DEFAULT = "default";
    private static final String NAME = "serviceAccountName";
    private static final String SECRETS = "imagePullSecrets";
    private static final String MOUNTS_TOKEN = "automountServiceAccountToken";
    private static final int MAX_LOOKUPS = 10;

    @Override
    public void mutate(AdmissionRequest request) {
        ObjectNode pod = request.object();
        if (pod == null || !PodAdmission.isCreation(request) || PodAdmission.isMirror(pod)) {
            return;
        }
        ObjectNode spec = PodAdmission.spec(pod);
        if (spec.path(NAME).asText("").isEmpty()) {
            spec.put(NAME, DEFAULT);
        }
        String name = spec.path(NAME).asText();
        spec.put("serviceAccount", name);
        ObjectNode account = account(request, pod, name);
        JsonNode secrets = account.path(SECRETS);
        if (spec.path(SECRETS).isEmpty() && !secrets.isEmpty()) {
            spec.set(SECRETS, secrets.deepCopy());
        }
        boolean mounts = account.path(MOUNTS_TOKEN).asBoolean(true);
        if (spec.path(MOUNTS_TOKEN).asBoolean(mounts)) {
            ServiceAccountTokenVolume.mount(spec, random);
        }
    }

    /// Checks the pod as it is after webhooks, which may have added secrets or changed the account.
    @Override
    public void validate(AdmissionRequest request) {
        ObjectNode pod = request.object();
        boolean created = PodAdmission.isCreation(request);
        if (pod == null
                || !(created || request.subresource().equals("ephemeralcontainers"))
                || PodAdmission.isMirror(pod)) {
            return;
        }
        String name = new PodView(pod).serviceAccountName();
        if (name.isEmpty()) {
            throw PodAdmission.forbidden(
                    pod,
                    "no service account specified for pod %s/%s"
                            .formatted(request.namespace(), request.name()));
        }
        ObjectNode account = account(request, pod, name);
        if (!MountableSecrets.areEnforcedBy(account)) {
            return;
        }
        var secrets = new MountableSecrets(account, pod);
        if (created) {
            secrets.checkNewPod();
        } else {
            secrets.checkEphemeralContainers();
        }
    }

    private ObjectNode account(AdmissionRequest request, ObjectNode pod, String name) {
        return find(request, new NamespacedName(request.namespace(), name))
                .orElseThrow(() -> PodAdmission.forbidden(pod, missing(request, name)));
    }

    private Optional<ObjectNode> find(AdmissionRequest request, NamespacedName name) {
        Optional<ObjectNode> found = objects.find(ACCOUNTS, name);
        if (found.isEmpty() && PodAdmission.isCreation(request)) {
            // A missing or terminating namespace is the cause, and controllers tell by it when to
            // give up.
            NamespaceLifecycle.requireActive(request, objects::namespace);
        }
        int lookups = name.name().equals(DEFAULT) ? MAX_LOOKUPS : 1;
        for (int lookup = 1; lookup < lookups && found.isEmpty(); lookup++) {
            pause.run();
            found = objects.find(ACCOUNTS, name);
        }
        return found;
    }

    private static String missing(AdmissionRequest request, String name) {
        return "error looking up service account %s/%s: serviceaccount \"%s\" not found"
                .formatted(request.namespace(), name, name);
    }
}
