package io.leme.gateway.history;

import io.leme.client.history.Change;
import io.leme.client.history.ChangesPage;
import io.leme.client.history.ChangesQuery;
import io.leme.client.history.Location;
import io.leme.client.history.Moment;
import io.leme.client.history.PageLimits;
import io.leme.client.history.Position;
import io.leme.client.kv.KeyRange;
import io.leme.gateway.history.diff.DiffLimits;
import io.leme.gateway.storage.ObjectPage;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.memory.RequestMemory;
import io.leme.machinery.memory.TimeSlice;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads one page of a list of changes, newest first. The page ends when it is full, or when the
/// request has done its share of work.
///
/// Threads: that of the request.
final class ChangeListReader {
    private static final int STORE_PAGE_BYTES = 1 << 20;

    /// A response of the store, as it is received and as it is decoded.
    static final int WORKSPACE_BYTES = 2 * STORE_PAGE_BYTES;

    private static final int DEFAULT_LIMIT = 100;
    private static final int MAX_LIMIT = 1000;
    private static final int MAX_STORE_PAGES = 16;
    private static final int MAX_QUESTIONS = 1000;
    private static final int MAX_RESPONSE_BYTES = 4 << 20;

    private final HistorySources sources;
    private final StoreHistory store;
    private final ChangeSelector selector;
    private final HistoryCaller caller;
    private final VisibleKeys keys;
    private final long limit;
    private final List<ApiObject> items = new ArrayList<>();
    private final TimeSlice slice = new TimeSlice();
    private long responseBytes;

    /// @param limit 0 for the default
    ChangeListReader(
            HistorySources sources, ChangeSelector selector, long limit, HistoryCaller caller) {
        this.sources = sources;
        this.store = new StoreHistory(sources);
        this.selector = selector;
        this.caller = caller;
        this.keys = new VisibleKeys(sources, selector.objects(), caller);
        this.limit = limit == 0 ? DEFAULT_LIMIT : Math.min(limit, MAX_LIMIT);
    }

    /// @param continueToken empty for the first page
    ObjectPage read(String continueToken) {
        List<KeyRange> ranges = keys.ranges();
        ChangeToken token = continueToken.isEmpty() ? null : ChangeToken.parse(continueToken);
        long until =
                token == null
                        ? selector.until()
                                .orElseGet(() -> MomentName.parse(MomentName.NOW))
                                .resolve(store)
                                .revision()
                        : token.until();
        long from = firstRevision();
        Position next = null;
        if (!ranges.isEmpty() && from <= until) {
            next =
                    scan(
                            ChangesQuery.of(ranges)
                                    .between(from, until)
                                    .newestFirst()
                                    .withPrevious(),
                            token == null ? null : token.start());
        }
        return new ObjectPage(
                until,
                items,
                next == null ? "" : new ChangeToken(until, next).encode(),
                OptionalLong.empty());
    }

    /// 0 for the oldest that the store has when it is read.
    private long firstRevision() {
        Location since = selector.since().map(name -> name.locate(store)).orElse(null);
        Moment found = since == null ? null : since.found();
        if (found == null) {
            found = selector.since().flatMap(MomentName::time).map(store::arrivedBy).orElse(null);
        }
        return since == null || found == null || found.equals(since.oldest())
                ? 0
                : found.revision() + 1;
    }

    /// @return where the next page begins; null after the last one
    private @Nullable Position scan(ChangesQuery query, @Nullable Position start) {
        RequestMemory.requireWorkspace(WORKSPACE_BYTES);
        int questions = caller.questions() + MAX_QUESTIONS;
        Position next = start;
        for (int pages = 0; pages < MAX_STORE_PAGES; pages++) {
            // Without filters the first page is enough; one more change shows whether it is the
            // last.
            var limits = new PageLimits(pages == 0 ? limit + 1 : MAX_LIMIT, STORE_PAGE_BYTES, 0);
            ChangesPage page = store.changes(query.startingAt(next).limits(limits));
            for (Change each : page.changes()) {
                offer(each);
                if (items.size() >= limit
                        || responseBytes >= MAX_RESPONSE_BYTES
                        || caller.questions() >= questions) {
                    boolean last =
                            page.next() == null
                                    && each.position().equals(page.changes().getLast().position());
                    return last ? null : before(each.position());
                }
            }
            next = page.next();
            if (next == null) {
                break;
            }
        }
        return next;
    }

    /// Not the position of the next change, which the caller may have no right to know.
    private static Position before(Position position) {
        return position.subRevision() > 0
                ? new Position(position.revision(), position.subRevision() - 1)
                : new Position(position.revision() - 1, Integer.MAX_VALUE);
    }

    private void offer(Change change) {
        slice.check();
        long revision = change.position().revision();
        keys.select(change.event().kv().key())
                .filter(key -> revision >= keys.firstVisible(key))
                .flatMap(key -> ObjectVersions.of(sources, key, change.event()))
                .filter(versions ->
                        selector.heartbeat()
                                .map(wanted -> wanted == versions.isHeartbeat())
                                .orElse(true))
                .ifPresent(versions -> add(change, versions));
    }

    private void add(Change change, ObjectVersions versions) {
        keys.reveal(versions);
        ApiObject item =
                ApiObject.own(
                                ChangeJson.of(sources, change, versions, DiffLimits.SHORT),
                                change.position().revision())
                        .textOnly();
        RequestMemory.charge(item.jsonLength());
        responseBytes += item.jsonLength();
        items.add(item);
    }

    /// The continue token of a list of changes. It has no key, and grants nothing: each page is
    /// authorized like the first.
    ///
    /// @param until the newest revision of the list
    /// @param start the first position of the next page
    private record ChangeToken(long until, Position start) {
        private static final Pattern FORM =
                Pattern.compile("changes:([1-9][0-9]{0,17}):([0-9]{1,18}):([0-9]{1,10})");

        /// @throws ApiException BadRequest
        static ChangeToken parse(String text) {
            try {
                Matcher parts =
                        FORM.matcher(
                                new String(
                                        Base64.getUrlDecoder().decode(text),
                                        StandardCharsets.US_ASCII));
                if (!parts.matches()) {
                    throw invalid();
                }
                return new ChangeToken(
                        Long.parseLong(parts.group(1)),
                        new Position(
                                Long.parseLong(parts.group(2)), Integer.parseInt(parts.group(3))));
            } catch (IllegalArgumentException _) {
                throw invalid();
            }
        }

        private static ApiException invalid() {
            return ApiErrors.badRequest("invalid continue token: it is not from a list of changes");
        }

        String encode() {
            String text = "changes:" + until + ":" + start.revision() + ":" + start.subRevision();
            return Base64.getUrlEncoder()
                    .withoutPadding()
                    .encodeToString(text.getBytes(StandardCharsets.US_ASCII));
        }
    }
}
