package io.leme.store.rpc.dump;

import static io.leme.store.rpc.convert.ResponseConverter.byteString;
import static java.util.stream.Collectors.joining;

import io.leme.store.command.AuthChange;
import io.leme.store.command.Command;
import io.leme.store.command.Compact;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.ExpireLease;
import io.leme.store.command.FollowChange;
import io.leme.store.command.GrantLease;
import io.leme.store.command.Login;
import io.leme.store.command.MemberChange;
import io.leme.store.command.MetaChange.BeginTimeline;
import io.leme.store.command.MetaChange.BumpRevision;
import io.leme.store.command.MetaChange.RaiseFormat;
import io.leme.store.command.MetaChange.SetTimeBack;
import io.leme.store.command.PublishMember;
import io.leme.store.command.Put;
import io.leme.store.command.RevokeLease;
import io.leme.store.command.SwitchAlarm;
import io.leme.store.command.Transaction;
import io.leme.store.command.WrappedCommand;
import io.leme.store.rpc.convert.ResponseConverter;
import io.leme.store.rpc.dump.LoggedRequest.Etcd;
import io.leme.store.rpc.dump.LoggedRequest.Own;
import io.leme.wire.rpc.AlarmRequest;
import io.leme.wire.rpc.AlarmRequest.AlarmAction;
import io.leme.wire.rpc.AlarmType;
import io.leme.wire.rpc.AuthDisableRequest;
import io.leme.wire.rpc.AuthEnableRequest;
import io.leme.wire.rpc.AuthRoleAddRequest;
import io.leme.wire.rpc.AuthRoleDeleteRequest;
import io.leme.wire.rpc.AuthRoleGrantPermissionRequest;
import io.leme.wire.rpc.AuthRoleRevokePermissionRequest;
import io.leme.wire.rpc.AuthUserAddRequest;
import io.leme.wire.rpc.AuthUserChangePasswordRequest;
import io.leme.wire.rpc.AuthUserDeleteRequest;
import io.leme.wire.rpc.AuthUserGrantRoleRequest;
import io.leme.wire.rpc.AuthUserRevokeRoleRequest;
import io.leme.wire.rpc.AuthenticateRequest;
import io.leme.wire.rpc.CompactionRequest;
import io.leme.wire.rpc.LeaseGrantRequest;
import io.leme.wire.rpc.LeaseRevokeRequest;
import io.leme.wire.rpc.Member;
import java.util.List;

/// Converts each kind of command to what is printed for it.
final class LoggedRequests {
    private LoggedRequests() {}

    /// Converts a command to the request that is printed. The calling user is left out.
    static LoggedRequest of(Command command) {
        return switch (command) {
            case WrappedCommand wrapped -> of(wrapped.command());
            case Put put -> new Etcd("put", LoggedKvRequests.put(put));
            case DeleteRange delete -> new Etcd("delete_range", LoggedKvRequests.delete(delete));
            case Transaction txn -> new Etcd("txn", LoggedKvRequests.txn(txn));
            case Compact(long revision) ->
                    new Etcd("compaction", CompactionRequest.newBuilder().setRevision(revision));
            case GrantLease(long id, long ttl) ->
                    new Etcd("lease_grant", LeaseGrantRequest.newBuilder().setID(id).setTTL(ttl));
            case RevokeLease(long id) ->
                    new Etcd("lease_revoke", LeaseRevokeRequest.newBuilder().setID(id));
            case ExpireLease expiry -> expiry(expiry);
            case SwitchAlarm alarm -> new Etcd("alarm", alarm(alarm));
            case AuthChange change -> auth(change);
            case FollowChange change -> follow(change);
            case Login login ->
                    new Etcd(
                            "authenticate", AuthenticateRequest.newBuilder().setName(login.user()));
            case MemberChange change -> member(change);
            case PublishMember member -> new Etcd("member_publish", published(member));
            case RaiseFormat raise -> format(raise);
            case BeginTimeline begin -> timeline(begin);
            case BumpRevision(long revision) ->
                    new Own(
                            "revision_bump",
                            "revision: " + revision,
                            "{\"revision\":\"%d\"}".formatted(revision));
            case SetTimeBack(long millis) ->
                    new Own(
                            "time_set_back",
                            "millis: " + millis,
                            "{\"millis\":\"%d\"}".formatted(millis));
        };
    }

    /// Member ids as protobuf's JSON has a list of unsigned 64-bit numbers.
    static String jsonIds(List<Long> members) {
        return members.stream()
                .map(id -> '"' + Long.toUnsignedString(id) + '"')
                .collect(joining(",", "[", "]"));
    }

    /// Member ids as `etcdctl member list` prints them.
    static String textIds(List<Long> members) {
        return members.stream().map(Long::toHexString).collect(joining(", ", "[", "]"));
    }

    /// Leaves out the data, which includes the hashes of passwords.
    private static LoggedRequest follow(FollowChange change) {
        String step =
                switch (change) {
                    case FollowChange.Transition transition ->
                            transition.from().phase() + " to " + transition.to().phase();
                    case FollowChange.Copy(_, FollowChange.Events events)
                            when !events.versions().isEmpty() ->
                            "Events up to revision " + events.versions().getLast().revision();
                    case FollowChange.Note _ -> "Note";
                    case FollowChange.Copy copy -> copy.content().getClass().getSimpleName();
                };
        return new Own("follow", "step: \"" + step + '"', "{\"step\":\"" + step + "\"}");
    }

    private static LoggedRequest expiry(ExpireLease expiry) {
        return new Own(
                "lease_expire",
                "ID: " + expiry.id() + " term: " + expiry.term(),
                "{\"ID\":\"" + expiry.id() + "\",\"term\":\"" + expiry.term() + "\"}");
    }

    private static LoggedRequest format(RaiseFormat raise) {
        return new Own(
                "format_raise",
                "format: " + raise.format() + " members: " + textIds(raise.members()),
                "{\"format\":\"%s\",\"members\":%s}"
                        .formatted(raise.format(), jsonIds(raise.members())));
    }

    private static LoggedRequest timeline(BeginTimeline begin) {
        return new Own(
                "timeline_begin",
                "previous: %x ID: %x".formatted(begin.previous(), begin.id()),
                "{\"previous\":\"%x\",\"ID\":\"%x\"}".formatted(begin.previous(), begin.id()));
    }

    private static AlarmRequest.Builder alarm(SwitchAlarm command) {
        return AlarmRequest.newBuilder()
                .setAction(command.raised() ? AlarmAction.ACTIVATE : AlarmAction.DEACTIVATE)
                .setMemberID(command.alarm().member())
                .setAlarm(AlarmType.valueOf(command.alarm().kind().etcdName()));
    }

    private static LoggedRequest member(MemberChange change) {
        Member.Builder member = Member.newBuilder().setID(change.id());
        return switch (change) {
            case MemberChange.Add add ->
                    new Etcd(
                            "member_add",
                            member.addAllPeerURLs(add.peerUrls()).setIsLearner(add.learner()));
            case MemberChange.Remove _ -> new Etcd("member_remove", member);
            case MemberChange.Update update ->
                    new Etcd("member_update", member.addAllPeerURLs(update.peerUrls()));
            case MemberChange.Promote _ -> new Etcd("member_promote", member);
        };
    }

    private static Member.Builder published(PublishMember member) {
        return Member.newBuilder()
                .setID(member.id())
                .setName(member.name())
                .addAllPeerURLs(member.peerUrls())
                .addAllClientURLs(member.clientUrls());
    }

    /// Leaves out the hashes of passwords.
    private static LoggedRequest auth(AuthChange change) {
        return switch (change) {
            case AuthChange.Enable _ -> new Etcd("auth_enable", AuthEnableRequest.newBuilder());
            case AuthChange.Disable _ -> new Etcd("auth_disable", AuthDisableRequest.newBuilder());
            case AuthChange.AddUser add -> new Etcd("auth_user_add", user(add));
            case AuthChange.DeleteUser(String name) ->
                    new Etcd("auth_user_delete", AuthUserDeleteRequest.newBuilder().setName(name));
            case AuthChange.ChangePassword(String name, _) ->
                    new Etcd(
                            "auth_user_change_password",
                            AuthUserChangePasswordRequest.newBuilder().setName(name));
            case AuthChange.GrantRole(String user, String role) ->
                    new Etcd(
                            "auth_user_grant_role",
                            AuthUserGrantRoleRequest.newBuilder().setUser(user).setRole(role));
            case AuthChange.RevokeRole(String user, String role) ->
                    new Etcd(
                            "auth_user_revoke_role",
                            AuthUserRevokeRoleRequest.newBuilder().setName(user).setRole(role));
            case AuthChange.AddRole(String name) ->
                    new Etcd("auth_role_add", AuthRoleAddRequest.newBuilder().setName(name));
            case AuthChange.DeleteRole(String name) ->
                    new Etcd("auth_role_delete", AuthRoleDeleteRequest.newBuilder().setRole(name));
            case AuthChange.GrantPermission grant ->
                    new Etcd("auth_role_grant_permission", grant(grant));
            case AuthChange.RevokePermission revoke ->
                    new Etcd("auth_role_revoke_permission", revoke(revoke));
        };
    }

    private static AuthUserAddRequest user(AuthChange.AddUser add) {
        var request = AuthUserAddRequest.newBuilder().setName(add.name());
        if (add.hash().isEmpty()) {
            request.getOptionsBuilder().setNoPassword(true);
        }
        return request.build();
    }

    private static AuthRoleGrantPermissionRequest grant(AuthChange.GrantPermission grant) {
        return AuthRoleGrantPermissionRequest.newBuilder()
                .setName(grant.role())
                .setPerm(ResponseConverter.permission(grant.permission()))
                .build();
    }

    private static AuthRoleRevokePermissionRequest revoke(AuthChange.RevokePermission revoke) {
        return AuthRoleRevokePermissionRequest.newBuilder()
                .setRole(revoke.role())
                .setKey(byteString(revoke.range().from()))
                .setRangeEnd(byteString(revoke.range().end()))
                .build();
    }
}
