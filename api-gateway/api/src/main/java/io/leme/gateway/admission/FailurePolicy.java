package io.leme.gateway.admission;

import io.leme.machinery.view.ApiEnum;

/// Whether an error of a webhook or a policy denies the request.
public enum FailurePolicy implements ApiEnum {
    FAIL,
    IGNORE
}
