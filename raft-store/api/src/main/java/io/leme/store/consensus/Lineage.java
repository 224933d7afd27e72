package io.leme.store.consensus;

import io.leme.store.base.ArrayOutput;
import io.leme.store.base.ByteInput;
import io.leme.store.base.Bytes;
import io.leme.store.base.MalformedBytesException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/// A summary of the log that has led to a state. Members compare it to detect a forked history.
///
/// Raft assumes that disks forget nothing. Members that are emptied or put back to an older image
/// use terms and indexes again, so their logs seem to match those of another past. A lineage
/// therefore has the start of each term, with a checksum of the first commands in it. These contain
/// a random number, so each founding, restore and forced cluster differs from its first term on.
///
/// It holds only facts about committed entries, and may lack some: earlier releases record none. So
/// it can prove that two pasts differ, but not that they are the same.
///
/// @param origin identifies the state before the first entry; 0 for an empty one
/// @param terms the first term that is known, and the latest ones
/// @param last the last applied entry
public record Lineage(long origin, List<Term> terms, LogPosition last) {
    public static final Lineage NONE = new Lineage(0, List.of(), LogPosition.NONE);

    /// Keeps the text below 3 KB, because it travels in headers.
    static final int MAX_TERMS = 64;

    private static final int VERSION = 1;

    /// @param previous the term of the entry before `first`
    /// @param revision of the state before `first`
    /// @param checksum of the entry after `first`, which is a leader's first with commands; 0 if it
    ///   is not known
    public record Term(long previous, LogPosition first, long revision, long checksum) {}

    public Lineage {
        terms = List.copyOf(terms);
    }

    public Lineage at(LogPosition applied) {
        return new Lineage(origin, terms, applied);
    }

    /// The lineage after the next entry, if that begins a term or is its first with commands.
    ///
    /// @param commands empty for an entry of the log itself
    /// @param revision of the state before the entry
    public Optional<Lineage> extendedBy(LogPosition entry, ByteBuffer commands, long revision) {
        boolean begins = entry.term() > last.term();
        boolean isSecond = !terms.isEmpty() && terms.getLast().first.equals(last);
        if (entry.index() != last.index() + 1
                || !(begins || (isSecond && commands.hasRemaining()))) {
            return Optional.empty();
        }

        List<Term> next = new ArrayList<>(terms);
        if (begins) {
            next.add(new Term(last.term(), entry, revision, 0));
        } else {
            var checksum = new CRC32C();
            checksum.update(commands.duplicate());
            Term term = next.removeLast();
            next.add(new Term(term.previous, term.first, term.revision, checksum.getValue()));
        }
        if (next.size() > MAX_TERMS) {
            next.remove(1);
        }
        return Optional.of(new Lineage(origin, next, entry));
    }

    /// Whether the two states provably come from different logs.
    public boolean contradicts(Lineage other) {
        if (last.index() < 0 || other.last.index() < 0) {
            return false;
        }
        return origin != other.origin
                || contradicts(other.last)
                || other.terms.stream().anyMatch(this::contradicts);
    }

    private boolean contradicts(Term theirs) {
        Optional<Term> own = term(theirs.first.term()).filter(it -> it.checksum != 0);
        return contradicts(theirs.first)
                || contradicts(new LogPosition(theirs.previous, theirs.first.index() - 1))
                || (theirs.checksum != 0
                        && own.isPresent()
                        && own.get().checksum != theirs.checksum);
    }

    /// Whether `entry` cannot be in the same log as the entries that this state has applied.
    public boolean contradicts(LogPosition entry) {
        for (Term term : terms) {
            if (areUnordered(entry, term.first.term(), term.first.index())
                    || areUnordered(entry, term.previous, term.first.index() - 1)) {
                return true;
            }
        }
        return areUnordered(entry, last.term(), last.index());
    }

    /// In one log, terms never fall.
    private static boolean areUnordered(LogPosition entry, long term, long index) {
        return index >= 0
                && entry.index() >= 0
                && ((entry.term() < term && entry.index() >= index)
                        || (entry.term() > term && entry.index() <= index));
    }

    /// Whether this state has applied the first commands of `term` and `other` has not, so that
    /// their checksums cannot be compared yet.
    public boolean isUnconfirmedBy(Lineage other, long term) {
        return term(term)
                .filter(own -> own.checksum != 0 && other.last.index() <= own.first.index())
                .isPresent();
    }

    /// Whether `revision`, which a client saw in `term`, did not exist here when that term ended.
    public boolean lacks(long revision, long term) {
        return terms.stream().anyMatch(it -> it.first.term() > term && it.revision < revision);
    }

    private Optional<Term> term(long number) {
        return terms.stream().filter(it -> it.first.term() == number).findFirst();
    }

    public Bytes encode() {
        var output = new ArrayOutput(32 + 16 * terms.size());
        output.octet(VERSION);
        output.fixed64(origin);
        output.varint(last.term());
        output.varint(last.index() + 1);
        output.varint(terms.size());
        for (Term term : terms) {
            output.varint(term.previous);
            output.varint(term.first.term());
            output.varint(term.first.index());
            output.varint(term.revision);
            output.varint(term.checksum);
        }
        return output.toBytes();
    }

    /// Empty for the form of a later release, and for anything malformed.
    public static Optional<Lineage> decode(Bytes encoded) {
        var input = new ByteInput(encoded);
        try {
            if (input.octet() != VERSION) {
                return Optional.empty();
            }
            long origin = input.fixed64();
            var last = new LogPosition(input.varint(), input.varint() - 1);
            List<Term> terms = input.list(() -> readTerm(input));
            return Optional.of(new Lineage(origin, terms, last))
                    .filter(_ -> terms.size() <= MAX_TERMS);
        } catch (MalformedBytesException _) {
            return Optional.empty();
        }
    }

    private static Term readTerm(ByteInput input) {
        return new Term(
                input.varint(),
                new LogPosition(input.varint(), input.varint()),
                input.varint(),
                input.varint());
    }

    /// The form for headers.
    public String toText() {
        return Base64.getEncoder().encodeToString(encode().unsafeArray());
    }

    /// As [#decode].
    public static Optional<Lineage> parse(String text) {
        try {
            return decode(Bytes.wrap(Base64.getDecoder().decode(text)));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }
}
