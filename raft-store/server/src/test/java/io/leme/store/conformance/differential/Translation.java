package io.leme.store.conformance.differential;

import com.google.protobuf.Message;
import io.leme.store.conformance.differential.step.Step;
import io.leme.testbed.cluster.CallOutcome;

/// What a run changes in its steps and in Leme's answers, because Leme differs from etcd by design.
interface Translation {
    /// For a store, which needs none.
    Translation NONE = new Translation() {};

    /// The step that both sides play in the place of a drawn one.
    default Step playable(Step drawn) {
        return drawn;
    }

    /// The step that has the same meaning for etcd.
    default <Q extends Message, A extends Message> Step.Unary<Q, A> forEtcd(Step.Unary<Q, A> step) {
        return step;
    }

    /// The request as Leme gets it.
    default <Q extends Message> Q request(Q request) {
        return request;
    }

    /// Is told both answers to each request before Leme's is translated.
    default <A extends Message> void learn(
            Message request, CallOutcome<A> etcd, CallOutcome<A> leme) {}

    /// Leme's response as it is compared.
    default <A extends Message> A response(A response) {
        return response;
    }
}
