package io.leme.gateway.controller.daemonset;

import io.leme.gateway.apiclient.KubeObject;
import java.util.ArrayList;
import java.util.List;

/// The pods that a sync creates and deletes.
///
/// @param create the names of the nodes
record DaemonSteps(List<String> create, List<KubeObject> delete) {
    /// Steps that are yet to be added to.
    static DaemonSteps none() {
        return new DaemonSteps(new ArrayList<>(), new ArrayList<>());
    }

    boolean isEmpty() {
        return create.isEmpty() && delete.isEmpty();
    }
}
