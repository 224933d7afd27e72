package io.leme.store.conformance.etcdctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.MethodDescriptor;
import io.leme.fixtures.SourceTree;
import io.leme.store.conformance.process.EtcdServices;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Each RPC is compared with etcd, by a differential test or by a command of `etcdctl`.
class RpcCoverageTest {
    private static final Pattern CALL = Pattern.compile("\\b(\\w+)Grpc\\s*\\.get(\\w+)Method\\(");

    private static final Map<String, String> COMMANDS =
            Map.ofEntries(
                    Map.entry("KV.Range", "get"),
                    Map.entry("KV.Put", "put"),
                    Map.entry("KV.DeleteRange", "del"),
                    Map.entry("KV.Txn", "txn"),
                    Map.entry("KV.Compact", "compaction"),
                    Map.entry("Watch.Watch", "watch"),
                    Map.entry("Lease.LeaseGrant", "lease grant"),
                    Map.entry("Lease.LeaseRevoke", "lease revoke"),
                    Map.entry("Lease.LeaseKeepAlive", "lease keep-alive"),
                    Map.entry("Lease.LeaseTimeToLive", "lease timetolive"),
                    Map.entry("Lease.LeaseLeases", "lease list"),
                    Map.entry("Cluster.MemberAdd", "member add"),
                    Map.entry("Cluster.MemberRemove", "member remove"),
                    Map.entry("Cluster.MemberUpdate", "member update"),
                    Map.entry("Cluster.MemberList", "member list"),
                    Map.entry("Cluster.MemberPromote", "member promote"),
                    Map.entry("Maintenance.Alarm", "alarm list"),
                    Map.entry("Maintenance.Status", "endpoint status"),
                    Map.entry("Maintenance.Defragment", "defrag"),
                    Map.entry("Maintenance.HashKV", "endpoint hashkv"),
                    Map.entry("Maintenance.Snapshot", "snapshot save"),
                    Map.entry("Maintenance.MoveLeader", "move-leader"),
                    Map.entry("Auth.AuthEnable", "auth enable"),
                    Map.entry("Auth.AuthDisable", "auth disable"),
                    Map.entry("Auth.UserAdd", "user add"),
                    Map.entry("Auth.UserGet", "user get"),
                    Map.entry("Auth.UserList", "user list"),
                    Map.entry("Auth.UserDelete", "user delete"),
                    Map.entry("Auth.UserChangePassword", "user passwd"),
                    Map.entry("Auth.UserGrantRole", "user grant-role"),
                    Map.entry("Auth.UserRevokeRole", "user revoke-role"),
                    Map.entry("Auth.RoleAdd", "role add"),
                    Map.entry("Auth.RoleGet", "role get"),
                    Map.entry("Auth.RoleList", "role list"),
                    Map.entry("Auth.RoleDelete", "role delete"),
                    Map.entry("Auth.RoleGrantPermission", "role grant-permission"),
                    Map.entry("Auth.RoleRevokePermission", "role revoke-permission"));

    /// Hash depends on the storage format, etcd 3.4 has no Downgrade, and jetcd tests Observe.
    private static final Set<String> APART =
            Set.of("Maintenance.Hash", "Maintenance.Downgrade", "Election.Observe");

    @Test
    void everyRpcIsComparedOrSetApart() throws Exception {
        assertThat(ComparedCommands.names()).containsAll(COMMANDS.values());
        Set<String> called = called();

        assertThat(
                        EtcdServices.ALL.stream()
                                .flatMap(service -> service.getMethods().stream())
                                .map(RpcCoverageTest::name)
                                .filter(name ->
                                        !called.contains(name) && !COMMANDS.containsKey(name)))
                .containsExactlyInAnyOrderElementsOf(APART);
    }

    private static String name(MethodDescriptor<?, ?> method) {
        String service = method.getServiceName();
        return service.substring(service.indexOf('.') + 1) + "." + method.getBareMethodName();
    }

    /// What the sources of the differential tests call.
    private static Set<String> called() throws IOException {
        Path sources =
                SourceTree.path(
                        "raft-store/server/src/test/java/io/leme/store/conformance/differential");
        var names = new TreeSet<String>();
        try (Stream<Path> files = Files.walk(sources).filter(Files::isRegularFile)) {
            for (Path file : files.toList()) {
                CALL.matcher(Files.readString(file))
                        .results()
                        .forEach(found -> names.add(found.group(1) + "." + found.group(2)));
            }
        }
        return names;
    }
}
