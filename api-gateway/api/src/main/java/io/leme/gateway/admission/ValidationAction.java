package io.leme.gateway.admission;

import io.leme.machinery.view.ApiEnum;

/// The response of a binding to a violation of its policy.
public enum ValidationAction implements ApiEnum {
    DENY,
    WARN,
    AUDIT
}
