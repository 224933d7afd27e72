package io.leme.gateway.admission.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.ObjectLookup;
import io.leme.gateway.admission.PermissionCheck;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.User;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Checks what resource claims need beyond the right to write them. Admin access, which reaches
/// devices that others are using, needs a label on the namespace. A change of the allocation needs
/// a right on `resourceclaims/binding`, and one of a device's status a right on
/// `resourceclaims/driver`. In kube-apiserver these checks are part of validation.
///
/// @param objects finds namespaces
/// @param granular whether the rights on the two subresources are needed, as they are from 1.36 on
public record DeviceClaimPermissions(
        ObjectLookup objects, PermissionCheck permissions, boolean granular)
        implements AdmissionPlugin {
    private static final String ADMIN_LABEL = "resource.kubernetes.io/admin-access";
    private static final String ADMIN_ACCESS = "adminAccess";
    private static final String RESULTS = "/status/allocation/devices/results";

    /// Admission does not see which of these the request has.
    private static final List<String> VERBS = List.of("update", "patch");

    @Override
    public void validate(AdmissionRequest request) {
        ObjectNode claim = request.object();
        ObjectNode before = request.oldObject();
        if (claim == null || !request.resource().group().equals(DeviceUsage.CLAIMS.group())) {
            return;
        }
        if (before == null) {
            boolean template = request.resource().resource().equals("resourceclaimtemplates");
            JsonNode requests = claim.at((template ? "/spec" : "") + "/spec/devices/requests");
            checkAdminAccess(
                    request,
                    "spec.devices.requests",
                    requests.valueStream().map(each -> each.path("exactly")).toList());
        } else if (request.subresource().equals("status")
                && request.resource().groupResource().equals(DeviceUsage.CLAIMS)) {
            if (before.at(RESULTS).valueStream().noneMatch(DeviceClaimPermissions::isForAdmin)) {
                checkAdminAccess(
                        request,
                        "status.allocation.devices.results",
                        claim.at(RESULTS).valueStream().toList());
            }
            if (granular) {
                checkBinding(request, claim.path("status"), before.path("status"));
                checkDrivers(request, claim.path("status"), before.path("status"));
            }
        }
    }

    private void checkAdminAccess(AdmissionRequest request, String path, List<JsonNode> entries) {
        int first = entries.stream().map(DeviceClaimPermissions::isForAdmin).toList().indexOf(true);
        if (first >= 0 && !allowsAdminAccess(request.namespace())) {
            throw request.invalid(
                    path + "[" + first + "]." + ADMIN_ACCESS,
                    ("admin access to devices requires the `%s: true` label on the containing"
                                    + " namespace")
                            .formatted(ADMIN_LABEL));
        }
    }

    private static boolean isForAdmin(JsonNode entry) {
        return entry.path(ADMIN_ACCESS).asBoolean(false);
    }

    private boolean allowsAdminAccess(String namespace) {
        return objects.namespace(namespace)
                .filter(found ->
                        found.at("/metadata/labels").path(ADMIN_LABEL).asText("").equals("true"))
                .isPresent();
    }

    /// The right has to hold in the whole cluster, because devices belong to no namespace.
    private void checkBinding(AdmissionRequest request, JsonNode status, JsonNode before) {
        boolean same =
                Stream.of("allocation", "reservedFor")
                        .allMatch(field -> status.path(field).equals(before.path(field)));
        if (!same && !allows(request.requester(), verb -> access(verb, "binding", "", ""))) {
            throw request.invalid(
                    "status.allocation",
                    "changing status.allocation or status.reservedFor requires"
                            + " resource=\"resourceclaims/binding\", verb=\"update\" permission");
        }
    }

    private void checkDrivers(AdmissionRequest request, JsonNode status, JsonNode before) {
        if (!status.has("allocation")) {
            return;
        }
        List<String> prefixes =
                runsOnAllocatedNode(request.requester(), status)
                        ? List.of("associated-node:", "arbitrary-node:")
                        : List.of("arbitrary-node:");
        for (String driver : changedDrivers(status.path("devices"), before.path("devices"))) {
            if (prefixes.stream().noneMatch(prefix -> mayReport(request, prefix, driver))) {
                throw request.invalid(
                        "status.devices",
                        "changing status.devices requires resource=\"resourceclaims/driver\","
                                + " verb=\"["
                                + String.join("update ", prefixes)
                                + "update]\" permission");
            }
        }
    }

    private static Set<String> changedDrivers(JsonNode devices, JsonNode before) {
        Set<JsonNode> now = devices.valueStream().collect(Collectors.toSet());
        Set<JsonNode> old = before.valueStream().collect(Collectors.toSet());
        return Stream.concat(now.stream(), old.stream())
                .filter(device -> !now.contains(device) || !old.contains(device))
                .map(device -> device.path("driver").asText(""))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /// Whether the requester is a service account whose token is of the one node of the allocation.
    private static boolean runsOnAllocatedNode(User requester, JsonNode status) {
        JsonNode terms = status.at("/allocation/nodeSelector/nodeSelectorTerms");
        JsonNode fields = terms.path(0).path("matchFields");
        JsonNode field = fields.path(0);
        return requester.name().startsWith("system:serviceaccount:")
                && terms.size() == 1
                && terms.path(0).path("matchExpressions").isEmpty()
                && fields.size() == 1
                && field.path("key").asText("").equals("metadata.name")
                && field.path("operator").asText("").equals("In")
                && field.path("values").size() == 1
                && List.of(field.at("/values/0").asText(""))
                        .equals(requester.extra().get("authentication.kubernetes.io/node-name"));
    }

    private boolean mayReport(AdmissionRequest request, String prefix, String driver) {
        return allows(
                request.requester(),
                verb -> access(prefix + verb, "driver", request.namespace(), driver));
    }

    private boolean allows(
            User requester, Function<String, PermissionCheck.ResourceAccess> byVerb) {
        return VERBS.stream()
                .map(byVerb)
                .anyMatch(access -> permissions.onResource(requester, access).allowed());
    }

    private static PermissionCheck.ResourceAccess access(
            String verb, String subresource, String namespace, String name) {
        GroupResource claims = DeviceUsage.CLAIMS;
        return new PermissionCheck.ResourceAccess(
                verb, claims.group(), claims.resource(), subresource, namespace, name);
    }
}
