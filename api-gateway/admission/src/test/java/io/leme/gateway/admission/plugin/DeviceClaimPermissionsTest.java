package io.leme.gateway.admission.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.gateway.admission.PermissionCheck;
import io.leme.machinery.meta.User;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DeviceClaimPermissionsTest extends PluginFixture {
    private static final String SPEC =
            "'spec':{'devices':{'requests':[{'name':'r','exactly':{'deviceClassName':'k'%s}}]}}";
    private static final String ADMIN = ",'adminAccess':true";
    private static final String DEVICE = "'driver':'d.example','pool':'p','device':'a'";
    private static final String ALLOCATION =
            "'status':{'allocation':{'devices':{'results':[{'request':'r',"
                    + "'driver':'d.example','pool':'p','device':'a'%s}]},'nodeSelector':"
                    + "{'nodeSelectorTerms':[{'matchFields':[{'key':'metadata.name',"
                    + "'operator':'In','values':['n']}]}]}}}";
    private static final String STATUS = "resourceclaims/c/status";
    private static final String BINDING = "update binding /";

    /// Verb, subresource, namespace and name.
    private final Set<String> granted = new HashSet<>();

    private final class Granted implements PermissionCheck {
        @Override
        public Answer onResource(User user, ResourceAccess access) {
            String asked =
                    "%s %s %s/%s"
                            .formatted(
                                    access.verb(),
                                    access.subresource(),
                                    access.namespace(),
                                    access.name());
            return new Answer(granted.contains(asked), "");
        }

        @Override
        public Answer onPath(User user, String verb, String path) {
            return new Answer(false, "");
        }
    }

    @BeforeEach
    void enablePlugin() {
        enable(new DeviceClaimPermissions(lookup, new Granted(), true));
        add("resourceclaims", "c", SPEC.formatted(""));
    }

    @Test
    void adminAccessNeedsTheLabelOfTheNamespace() {
        granted.add(BINDING);
        List<Runnable> writes =
                List.of(
                        () -> add("resourceclaims", "admin", SPEC.formatted(ADMIN)),
                        () ->
                                add(
                                        "resourceclaimtemplates",
                                        "t",
                                        "'spec':{" + SPEC.formatted(ADMIN) + "}"),
                        () -> change(STATUS, ALLOCATION.formatted(ADMIN)));

        label("'True'");
        writes.forEach(write ->
                assertThatThrownBy(write::run)
                        .hasMessageContaining(
                                "[0].adminAccess: Forbidden: admin access to devices requires"));

        label("'true'");
        writes.forEach(Runnable::run);

        label("null");
        change(STATUS, "'status':{'reservedFor':[{'resource':'pods','name':'p','uid':'u'}]}");
    }

    @Test
    void anAllocationNeedsTheRightToBindInTheWholeCluster() {
        granted.add("update binding default/c");
        assertThatThrownBy(() -> change(STATUS, ALLOCATION.formatted("")))
                .hasMessageContaining("resourceclaims/binding");

        granted.add(BINDING);
        change(STATUS, ALLOCATION.formatted(""));
        assertThatThrownBy(() -> change(STATUS, "'status':{'allocation':{'nodeSelector':null}}"))
                .hasMessageEndingWith("field is immutable");

        granted.clear();
        assertThatThrownBy(() -> change(STATUS, "'status':{'allocation':null}"))
                .hasMessageContaining("resourceclaims/binding");
    }

    @Test
    void aDriverReportsOnlyOnTheDevicesOfItsNode() {
        granted.addAll(List.of(BINDING, "associated-node:update driver default/d.example"));
        change(STATUS, ALLOCATION.formatted(""));
        String report = "'status':{'devices':[{" + DEVICE + "}]}";

        actAs(driverOn("other"));
        assertThatThrownBy(() -> change(STATUS, report))
                .hasMessageContaining("resourceclaims/driver");
        actAs(driverOn("n"));
        change(STATUS, report);

        actAs(driverOn("other"));
        assertThatThrownBy(() -> change(STATUS, "'status':{'devices':null}"))
                .hasMessageContaining("resourceclaims/driver");
        assertThat(change(STATUS, "'status':{'allocation':null}").path("status")).isEmpty();
    }

    private void label(String value) {
        change(
                "namespaces/default",
                "'metadata':{'labels':{'resource.kubernetes.io/admin-access':" + value + "}}");
    }

    private static User driverOn(String node) {
        return new User(
                "system:serviceaccount:default:driver",
                "",
                List.of(),
                new TreeMap<>(Map.of("authentication.kubernetes.io/node-name", List.of(node))));
    }
}
