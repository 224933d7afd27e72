package io.leme.store.base;

/// A number of bytes that clients reserve before they take memory.
///
/// A reservation succeeds if the bytes left free are at least half of the client's other
/// reservations, so that one client cannot fill the pool. For small reservations the limit is a
/// quarter higher, so that they fit when large ones have reached the limit. The pool's only
/// reservation may exceed the limit, so the caller has to bound its size.
///
/// Threads: any.
public final class BytePool {
    /// The largest size that counts as small.
    public static final int SMALL_BYTES = 64 << 10;

    private final long limitBytes;
    private long reservedBytes;
    private long refusals;

    /// The part of an oversized reservation that is above the limit. Small reservations ignore it,
    /// so that they still fit.
    private long excessBytes;

    public BytePool(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    public long limitBytes() {
        return limitBytes;
    }

    public synchronized long reservedBytes() {
        return reservedBytes;
    }

    public synchronized long refusals() {
        return refusals;
    }

    public Share newShare() {
        return new Share();
    }

    private synchronized boolean tryAdd(Claim claim, long bytes) {
        if (claim.closed) {
            return false;
        }
        if (bytes > 0 && !fits(claim, bytes)) {
            refusals++;
            return false;
        }
        add(claim, bytes);
        return true;
    }

    private boolean fits(Claim claim, long bytes) {
        long free = limitBytes - reservedBytes - bytes;
        long owed = (claim.share.bytes - claim.bytes) / 2;
        if (claim.bytes + bytes <= SMALL_BYTES) {
            return free + excessBytes + limitBytes / 4 >= owed;
        }
        return reservedBytes == claim.bytes || free >= owed;
    }

    private void add(Claim claim, long bytes) {
        excessBytes += excess(claim.bytes + bytes) - excess(claim.bytes);
        claim.bytes += bytes;
        claim.share.bytes += bytes;
        reservedBytes += bytes;
    }

    private long excess(long claimBytes) {
        return claimBytes <= SMALL_BYTES ? 0 : Math.max(0, claimBytes - limitBytes);
    }

    private synchronized void release(Claim claim) {
        claim.closed = true;
        add(claim, -claim.bytes);
    }

    /// The reservations of one client.
    public final class Share {
        private long bytes;

        private Share() {}

        public Claim newClaim() {
            return new Claim(this);
        }
    }

    /// One reservation, which starts empty.
    public final class Claim implements AutoCloseable {
        private final Share share;
        private long bytes;
        private boolean closed;

        private Claim(Share share) {
            this.share = share;
        }

        /// Reserves more, or returns false and changes nothing.
        public boolean tryGrow(long moreBytes) {
            return tryAdd(this, moreBytes);
        }

        /// Returns the bytes. May be called repeatedly.
        @Override
        public void close() {
            release(this);
        }
    }
}
