package io.leme.gateway.admission;

import io.leme.machinery.view.ApiEnum;

/// Whether a mutating webhook or policy runs again after a later one has changed the object.
public enum ReinvocationPolicy implements ApiEnum {
    NEVER,
    IF_NEEDED
}
