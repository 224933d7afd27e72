package io.leme.gateway.cache.index;

import io.leme.gateway.cache.index.IndexKeys.Table;
import io.leme.gateway.cache.rocksdb.IndexDatabase;
import io.leme.gateway.storage.ObjectReference;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.gateway.storage.StoredType;
import io.leme.machinery.memory.TimeSlice;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Finds the objects that a selection may match at a revision, in the order of their paths.
///
/// If the selection requires terms with postings, it intersects these by jumping from one to the
/// next, so its cost follows the rarest. Else it reads all rows of its scope. A value that can't be
/// read is always a candidate, because it may match anything.
///
/// Threads: one.
final class IndexSearch {
    /// Is above every byte of UTF-8.
    private static final byte[] END = {(byte) 0xff};

    private final TypeIndex index;
    private final StoredType type;
    private final SelectionPredicate selection;
    private final long revision;
    private final IndexTerms.Filter filter;
    private final long unreadable;
    private final List<Set<Long>> posted;
    private final byte[] until;
    private final TimeSlice slice = new TimeSlice();

    /// The first path of each term from some earlier position on.
    private final Map<Long, byte[]> heads = new HashMap<>();

    private byte[] position;

    /// @param row as it is now, which may be later than the revision
    record Candidate(String path, IndexRow row) {}

    /// @param start first path, relative to the namespace of the selection
    IndexSearch(
            TypeIndex index,
            StoredType type,
            SelectionPredicate selection,
            long revision,
            String start) {
        this.index = index;
        this.type = type;
        this.selection = selection;
        this.revision = revision;
        this.filter = index.terms.of(selection);
        this.unreadable = index.terms.reference(ObjectReference.UNREADABLE);
        this.posted =
                filter.required().stream()
                        .filter(any -> any.stream().allMatch(IndexTerms::hasPostings))
                        .toList();

        boolean namespaced = !index.usage().containsKey("");
        String namespace =
                selection.namespace().isEmpty() && namespaced
                        ? selection.fields().requiredValue("metadata.namespace").orElse("")
                        : selection.namespace();
        String prefix = namespace.isEmpty() ? "" : namespace + "/";
        Optional<String> name = selection.name().filter(_ -> !namespace.isEmpty() || !namespaced);
        byte[] first = bytes(prefix + name.orElse(""));
        byte[] asked = bytes(selection.namespace().isEmpty() ? start : prefix + start);
        this.position = isBefore(first, asked) ? asked : first;
        this.until =
                name.map(each -> bytes(prefix + each + "\0"))
                        .orElse(namespace.isEmpty() ? END : bytes(namespace + "0"));
    }

    /// The next candidates: at least one unless there are no more, and no more than fit the bounds.
    List<Candidate> next(int maxCount, long maxBytes) {
        byte[] bound =
                posted.isEmpty()
                        ? index.keys.of(Table.ROWS, until)
                        : index.keys.endOf(Table.POSTINGS);
        return index.database.scan(bound, cursor -> collect(cursor, maxCount, maxBytes));
    }

    private List<Candidate> collect(IndexDatabase.Cursor cursor, int maxCount, long maxBytes) {
        List<Candidate> found = new ArrayList<>();
        long bytes = 0;
        boolean seek = true;
        while (found.size() < maxCount && bytes < maxBytes) {
            Candidate next = posted.isEmpty() ? nextRow(cursor, seek) : nextPosted(cursor);
            if (next == null) {
                position = END;
                break;
            }
            seek = selection.name().isPresent();
            position = after(next.path);
            if (mayMatch(next)) {
                found.add(next);
                bytes += next.row.bytes();
            }
            slice.check();
        }
        return found;
    }

    /// The next path that may match. A selection by name has at most one in each namespace.
    private byte[] after(String path) {
        int slash = path.indexOf('/');
        if (selection.name().isEmpty() || slash < 0) {
            return bytes(path + "\0");
        }
        byte[] named = bytes(path.substring(0, slash + 1) + selection.name().get());
        return isBefore(bytes(path), named) ? named : bytes(path.substring(0, slash) + "0");
    }

    private @Nullable Candidate nextRow(IndexDatabase.Cursor rows, boolean seek) {
        if (!isBefore(position, until)) {
            return null;
        }
        byte[] key = seek ? rows.seek(index.keys.of(Table.ROWS, position)) : rows.next();
        return key == null
                ? null
                : new Candidate(
                        IndexKeys.text(key, IndexKeys.PREFIX_BYTES), IndexRow.decode(rows.value()));
    }

    private @Nullable Candidate nextPosted(IndexDatabase.Cursor postings) {
        int agreeing = 0;
        for (int i = 0;
                agreeing < posted.size() && isBefore(position, until);
                i = (i + 1) % posted.size()) {
            byte[] first = head(unreadable, postings);
            for (long term : posted.get(i)) {
                byte[] head = head(term, postings);
                first = isBefore(head, first) ? head : first;
            }
            agreeing = Arrays.equals(first, position) ? agreeing + 1 : 1;
            position = first;
            slice.check();
        }
        if (!isBefore(position, until)) {
            return null;
        }
        String path = IndexKeys.text(position, 0);
        return new Candidate(path, index.row(path));
    }

    /// The first path from the position on that may have had a term at the revision.
    private byte[] head(long term, IndexDatabase.Cursor postings) {
        byte[] head = heads.get(term);
        if (head == null || isBefore(head, position)) {
            head = END;
            byte[] key = postings.seek(index.keys.of(Table.POSTINGS, term, position));
            for (;
                    key != null && ByteBuffer.wrap(key).getLong(IndexKeys.PREFIX_BYTES) == term;
                    key = postings.next()) {
                byte[] path =
                        Arrays.copyOfRange(key, IndexKeys.PREFIX_BYTES + Long.BYTES, key.length);
                if (!isBefore(path, until) || !IndexRow.isRemovedAt(postings.value(), revision)) {
                    head = path;
                    break;
                }
            }
            heads.put(term, head);
        }
        return head;
    }

    private boolean mayMatch(Candidate candidate) {
        IndexRow row = candidate.row;
        boolean byTerms =
                row.termsRevision() > revision
                        || row.has(unreadable)
                        || (row.exists()
                                && filter.required().stream()
                                        .allMatch(any -> any.stream().anyMatch(row::has))
                                && filter.excluded().stream().noneMatch(row::has));
        return byTerms && selection.mayMatch(type.nameOf(type.keyPrefix() + candidate.path));
    }

    private static boolean isBefore(byte[] one, byte[] other) {
        return Arrays.compareUnsigned(one, other) < 0;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
