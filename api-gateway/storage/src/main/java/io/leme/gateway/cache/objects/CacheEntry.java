package io.leme.gateway.cache.objects;

import io.leme.machinery.codec.ApiObject;
import org.jspecify.annotations.Nullable;

/// An object in an [ObjectSet].
///
/// @param path of its name
/// @param delta its text, if that refers to a base
/// @param node under which it is indexed
/// @param textBytes the memory of its text or stub, without the base
record CacheEntry(
        String path, ApiObject object, @Nullable DeltaText delta, String node, int textBytes) {}
