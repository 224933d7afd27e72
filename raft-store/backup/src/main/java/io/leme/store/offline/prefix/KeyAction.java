package io.leme.store.offline.prefix;

/// What a plan does with a key.
public enum KeyAction {
    CREATE("create"),
    UPDATE("update"),
    DELETE("delete"),

    /// It did not exist at the restored moment, and stays.
    KEEP_NEWER("keep (created later)"),

    /// It had a lease that has ended, so it would have expired anyway.
    SKIP_EXPIRED("skip (its lease has ended)"),
    UNCHANGED("unchanged");

    private final String label;

    KeyAction(String label) {
        this.label = label;
    }

    public boolean writes() {
        return this == CREATE || this == UPDATE || this == DELETE;
    }

    public String label() {
        return label;
    }
}
