package io.leme.store.rpc.call;

import io.grpc.Status;
import io.leme.store.error.StoreError;

/// Maps store errors to gRPC statuses: the error's code and its text.
public final class Statuses {
    private Statuses() {}

    public static Status of(StoreError error) {
        return Status.fromCodeValue(error.code().number()).withDescription(error.text());
    }
}
