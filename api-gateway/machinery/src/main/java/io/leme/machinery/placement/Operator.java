package io.leme.machinery.placement;

import io.leme.machinery.view.ApiEnum;

/// The `operator` of a toleration, of a requirement on a node, or of one on exit codes.
public enum Operator implements ApiEnum {
    EQUAL,
    EXISTS,
    DOES_NOT_EXIST,
    IN,
    NOT_IN,
    GT,
    LT
}
