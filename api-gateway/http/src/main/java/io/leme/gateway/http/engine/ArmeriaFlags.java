package io.leme.gateway.http.engine;

import com.linecorp.armeria.common.FlagsProvider;

/// The settings of Armeria that only a service provider can change.
public final class ArmeriaFlags implements FlagsProvider {
    /// There is one route, and a path for each object. Caches of them cost more than they save, and
    /// wake another thread for their maintenance.
    private static final String NO_CACHE = "off";

    @Override
    public int priority() {
        return 0;
    }

    /// The words of a command are in the query, as in `kubectl exec POD -- ls ..`.
    @Override
    public Boolean allowDoubleDotsInQueryString() {
        return true;
    }

    @Override
    public String routeCacheSpec() {
        return NO_CACHE;
    }

    @Override
    public String routeDecoratorCacheSpec() {
        return NO_CACHE;
    }

    @Override
    public String parsedPathCacheSpec() {
        return NO_CACHE;
    }

    @Override
    public String headerValueCacheSpec() {
        return NO_CACHE;
    }
}
