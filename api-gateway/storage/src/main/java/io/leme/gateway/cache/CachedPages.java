package io.leme.gateway.cache;

import io.leme.gateway.cache.objects.ObjectSnapshot;
import io.leme.gateway.storage.ContinueToken;
import io.leme.gateway.storage.ListQuery;
import io.leme.gateway.storage.ObjectPage;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.machinery.codec.ApiObject;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/// Serves lists and their pages from the cache of one type.
///
/// Threads: any, but no event loop.
record CachedPages(WatchCache cache, RequestCharges charges) {

    /// The objects that a list may have.
    ///
    /// @param all the whole state at that revision; null if it has unreadable values
    /// @param position of the history
    private record Scope(
            long revision, List<ApiObject> objects, @Nullable ObjectSnapshot all, long position) {}

    /// @param limit 0 for all objects
    ObjectPage first(SelectionPredicate selection, long limit) {
        CachedObjects objects = cache.objects();
        Scope scope =
                cache.read(revision ->
                        new Scope(
                                revision,
                                objects.scope(selection),
                                objects.unreadable().isEmpty() ? objects.all() : null,
                                cache.history().position()));
        ObjectPage page = page(scope, selection, limit);
        if (!page.continueToken().isEmpty() && scope.all != null) {
            objects.pages().add(scope.revision, scope.all, charges.memory().nanoTime());
        }
        return page;
    }

    /// Empty if the cache does not have the state of the query's token.
    ///
    /// @param isRetained whether the store has a revision, so that a token expires alike everywhere
    Optional<ObjectPage> next(ListQuery query, LongPredicate isRetained) {
        ContinueToken token = ContinueToken.parse(query.continueToken());
        SelectionPredicate selection = query.selection();
        return cache.objects()
                .pages()
                .find(token.revision())
                .filter(_ -> isRetained.test(token.revision()))
                .map(all ->
                        new Scope(
                                token.revision(),
                                all.scope(selection, token.start()),
                                all,
                                cache.read(_ -> cache.history().position())))
                .map(scope -> page(scope, selection, query.limit()));
    }

    private ObjectPage page(Scope scope, SelectionPredicate selection, long asked) {
        int limit = asked <= 0 ? Integer.MAX_VALUE : (int) Math.min(asked, Integer.MAX_VALUE);
        boolean whole = selection.isWholeScope();
        List<ApiObject> found =
                whole && scope.all != null
                        ? scope.objects
                        : cache.objects()
                                .matching(scope.objects, selection, whole ? 0 : limit + 1L);
        List<ApiObject> items = List.copyOf(found.subList(0, Math.min(limit, found.size())));
        charges.list(items, scope.position);
        if (found.size() <= limit) {
            return new ObjectPage(scope.revision, items, "", OptionalLong.empty());
        }
        return new ObjectPage(
                scope.revision,
                items,
                selection.tokenAfter(items.getLast().name(), scope.revision),
                whole ? OptionalLong.of(found.size() - limit) : OptionalLong.empty());
    }
}
