package io.leme.machinery.view;

/// What happens to a volume when its claim is gone, or to a claim when its StatefulSet shrinks.
public enum ReclaimPolicy implements ApiEnum {
    DELETE,
    RECYCLE,
    RETAIN
}
