package io.leme.gateway.admission;

import io.leme.machinery.view.ApiEnum;

/// When a node pulls an image.
public enum PullPolicy implements ApiEnum {
    ALWAYS,
    IF_NOT_PRESENT,
    NEVER
}
