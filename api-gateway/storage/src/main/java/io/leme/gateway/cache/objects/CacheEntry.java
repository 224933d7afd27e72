package io.leme.gateway.cache.objects;

import io.leme.machinery.codec.ApiObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// An object in an [ObjectSet].
///
/// @param path of its name
/// @param delta its text, if that refers to a base
/// @param terms under which it is indexed
/// @param textBytes the memory of its text, without the base
record CacheEntry(
        String path,
        ApiObject object,
        @Nullable DeltaText delta,
        List<String> terms,
        int textBytes) {}
