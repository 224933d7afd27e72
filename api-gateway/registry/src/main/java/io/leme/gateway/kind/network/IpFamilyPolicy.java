package io.leme.gateway.kind.network;

import io.leme.machinery.view.ApiEnum;

/// Whether a service has addresses of one IP family or of both.
public enum IpFamilyPolicy implements ApiEnum {
    PREFER_DUAL_STACK,
    REQUIRE_DUAL_STACK,
    SINGLE_STACK
}
