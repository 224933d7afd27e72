package io.leme.store.storage;

/// The tables of the state. Their row layouts are documented at the classes that read and write
/// them. Names and layouts are frozen once released.
public enum Table {
    /// Rows about the whole state: position, members, progress of the sweep.
    META("meta", 0),
    /// Key to its latest version.
    LIVE("live", 1),
    /// Revision to event: the history in order.
    REVISIONS("revs", 2),
    /// Key and revision to the version that was overwritten or deleted at that revision.
    PAST("past", 3),
    /// Lease id to the granted time to live.
    LEASES("leases", 4),
    /// Lease id and key, for every key that is attached to a lease.
    LEASE_KEYS("lease_keys", 5),
    /// Revision to a large value, from format 2 on. The name tells why a release of format 1
    /// refuses a state, because its error names the table that it does not know.
    VALUES("values_of_format_2", 6);

    private final String label;
    private final int number;

    Table(String label, int number) {
        this.label = label;
        this.number = number;
    }

    /// Whether each state has this table. Any other is created with its first row, because a
    /// release that does not know a table cannot open the state.
    public boolean isOfFirstFormat() {
        return this != VALUES;
    }

    /// The name on disk.
    public String label() {
        return label;
    }

    /// A number from 0 on, which is used in memory only.
    public int number() {
        return number;
    }
}
