package io.leme.bench.gateway;

import io.leme.bench.http.ApiEndpoint;
import java.util.List;

/// An API server that runs already, of any program.
///
/// @param processIds empty if they are not known
public record RunningServer(ApiEndpoint endpoint, List<Long> processIds)
        implements ApiServer, ServerSource {
    public RunningServer {
        processIds = List.copyOf(processIds);
        for (long id : processIds) {
            if (ProcessHandle.of(id).isEmpty()) {
                throw new IllegalArgumentException("there is no process " + id);
            }
        }
    }

    @Override
    public ApiServer open() {
        return this;
    }

    @Override
    public boolean startsServer() {
        return false;
    }

    @Override
    public String name() {
        return endpoint.name();
    }

    @Override
    public boolean outlivesRun() {
        return true;
    }

    @Override
    public void close() {}
}
