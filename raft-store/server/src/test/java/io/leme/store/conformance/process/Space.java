package io.leme.store.conformance.process;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.leme.testbed.cluster.CallOutcome;
import io.leme.wire.rpc.AlarmRequest;
import io.leme.wire.rpc.AlarmRequest.AlarmAction;
import io.leme.wire.rpc.AlarmResponse;
import io.leme.wire.rpc.AlarmType;
import io.leme.wire.rpc.CompactionRequest;
import io.leme.wire.rpc.DefragmentRequest;
import io.leme.wire.rpc.DefragmentResponse;
import io.leme.wire.rpc.DeleteRangeRequest;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.MaintenanceGrpc;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.PutResponse;
import java.util.Random;

/// The calls that fill a store, and those that make room in it.
public final class Space {
    private static final ByteString ALL = ByteString.copyFrom(new byte[1]);

    private Space() {}

    /// Puts a megabyte that cannot be compressed.
    public static CallOutcome<PutResponse> putLarge(Member member, String key) {
        byte[] value = new byte[1 << 20];
        new Random(7).nextBytes(value);
        var put =
                PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .setValue(ByteString.copyFrom(value));
        return member.client().call(KVGrpc.getPutMethod(), put.build());
    }

    public static boolean isFull(CallOutcome<?> answer) {
        return answer instanceof CallOutcome.Failed<?>(Status.Code code, String text)
                && code == Status.Code.RESOURCE_EXHAUSTED
                && text.equals("etcdserver: mvcc: database space exceeded");
    }

    /// Leaves neither keys nor their history.
    public static void forgetAll(Member member) {
        var delete = DeleteRangeRequest.newBuilder().setKey(ALL).setRangeEnd(ALL).build();
        long revision =
                member.client()
                        .call(KVGrpc.getDeleteRangeMethod(), delete)
                        .orFail()
                        .getHeader()
                        .getRevision();
        var compaction = CompactionRequest.newBuilder().setRevision(revision).build();
        member.client().call(KVGrpc.getCompactMethod(), compaction).orFail();
    }

    public static CallOutcome<DefragmentResponse> defragment(Member member) {
        var nothing = DefragmentRequest.getDefaultInstance();
        return member.client().call(MaintenanceGrpc.getDefragmentMethod(), nothing);
    }

    public static void disarm(Member member) {
        var request =
                AlarmRequest.newBuilder()
                        .setAction(AlarmAction.DEACTIVATE)
                        .setMemberID(member.status().orFail().getHeader().getMemberId())
                        .setAlarm(AlarmType.NOSPACE)
                        .build();
        member.client().call(MaintenanceGrpc.getAlarmMethod(), request).orFail();
    }

    public static AlarmResponse alarms(Member member) {
        var all = AlarmRequest.getDefaultInstance();
        return member.client().call(MaintenanceGrpc.getAlarmMethod(), all).orFail();
    }
}
