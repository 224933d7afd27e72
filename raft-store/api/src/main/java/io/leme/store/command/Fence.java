package io.leme.store.command;

/// The CORRUPT alarm with which a standby stops the writes of its source. Its member id is a
/// constant (16 bits), a random number of the standby (28) and the number of the attempt (20). So a
/// late request to remove the fence of an aborted attempt can't remove that of another one.
public record Fence(long id) {
    private static final long MARK = 0xfe9c;
    private static final int MARK_SHIFT = 48;
    private static final int ATTEMPT_BITS = 20;
    private static final long ATTEMPT_MASK = (1L << ATTEMPT_BITS) - 1;

    /// Attempt 0, which is never raised.
    public static Fence initial(long random) {
        return new Fence(
                (MARK << MARK_SHIFT) | ((random >>> (Long.SIZE - MARK_SHIFT)) & ~ATTEMPT_MASK));
    }

    public static boolean isFence(MemberAlarm alarm) {
        return alarm.kind() == MemberAlarm.Kind.CORRUPT && alarm.member() >>> MARK_SHIFT == MARK;
    }

    public Fence next() {
        return new Fence(id + 1);
    }

    public boolean isInitial() {
        return (id & ATTEMPT_MASK) == 0;
    }

    public MemberAlarm alarm() {
        return new MemberAlarm(id, MemberAlarm.Kind.CORRUPT);
    }

    public boolean isOfOtherFollower(MemberAlarm alarm) {
        return isFence(alarm) && (alarm.member() ^ id) > ATTEMPT_MASK;
    }

    /// Whether `alarm` is this fence, or that of an earlier attempt of the same standby.
    public boolean covers(MemberAlarm alarm) {
        return isFence(alarm) && alarm.member() >= (id & ~ATTEMPT_MASK) && alarm.member() <= id;
    }
}
