package io.leme.launcher.machine;

import io.leme.launcher.machine.ClusterRecord.Machine;
import io.leme.launcher.machine.ClusterRecord.Offer;
import io.leme.machinery.pki.ClusterKeys;
import io.leme.machinery.pki.ClusterKeys.Phase;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Takes all machines through the steps of [ClusterKeys]. A step is published only when every
/// machine uses the one before it.
record KeyReplacement(MachineContext context, LocalMachine local) {
    /// @param waitingFor the machines that do not use the newest keys yet; none at the goal
    record Progress(List<String> waitingFor) {}

    /// Takes the next step towards a phase, if that is possible now.
    Progress advanceTo(Phase goal) throws IOException {
        ClusterKeys keys = local.keys();
        if (goal == Phase.NO_REPLACEMENT && keys.phase() == Phase.OLD_KEYS_SIGN) {
            throw Admissions.conflict("the new CA is not in use yet; run 'leme ca replace' again");
        }
        ClusterRecord record =
                local.update(old ->
                        keys.phase() == goal || !behind(old, keys).isEmpty()
                                ? old
                                : publish(
                                        old,
                                        keys.next(context.clock().instant(), context.random())));
        return new Progress(behind(record, keys));
    }

    private static List<String> behind(ClusterRecord record, ClusterKeys own) {
        long newest = record.newest(each -> each.offer().generation(), own.generation());
        return record.machines().stream()
                .filter(each ->
                        each.report().keyGeneration() != newest || own.generation() != newest)
                .map(Machine::name)
                .toList();
    }

    /// Drops all invitations, because whoever has the old keys could have made them.
    private static ClusterRecord publish(ClusterRecord record, ClusterKeys next)
            throws IOException {
        List<Machine> machines = new ArrayList<>();
        for (Machine machine : record.machines()) {
            String sealed = MachineKey.seal(machine.publicKey(), RecordJson.write(next));
            machines.add(machine.with(new Offer(next.generation(), sealed)));
        }
        return new ClusterRecord(Map.of(), machines);
    }
}
