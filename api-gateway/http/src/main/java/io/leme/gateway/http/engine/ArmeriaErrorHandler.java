package io.leme.gateway.http.engine;

import com.linecorp.armeria.common.AggregatedHttpResponse;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.common.RequestHeaders;
import com.linecorp.armeria.server.ServerErrorHandler;
import com.linecorp.armeria.server.ServiceConfig;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.leme.gateway.http.StatusReply;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiStatus;
import io.leme.machinery.meta.status.RouteErrors;
import io.leme.machinery.meta.status.StatusDetails;
import io.leme.machinery.meta.status.StatusReason;
import org.jspecify.annotations.Nullable;

/// Writes Status bodies for requests that Armeria refuses before they reach the gateway's code,
/// such as malformed request lines and bodies that are too large.
final class ArmeriaErrorHandler implements ServerErrorHandler {
    @Override
    public @Nullable HttpResponse onServiceException(
            ServiceRequestContext context, Throwable cause) {
        return null;
    }

    @Override
    public AggregatedHttpResponse renderStatus(
            @Nullable ServiceRequestContext context,
            ServiceConfig config,
            @Nullable RequestHeaders headers,
            HttpStatus status,
            @Nullable String description,
            @Nullable Throwable cause) {
        byte[] body = StatusReply.json(status(status, description)).body();
        return AggregatedHttpResponse.of(status, MediaType.JSON, body);
    }

    private static ApiStatus status(HttpStatus status, @Nullable String description) {
        if (status.code() == StatusReason.REQUEST_ENTITY_TOO_LARGE.code()) {
            return ApiErrors.tooLarge(RequestBodyReader.TOO_LARGE).status();
        }
        if (status.code() == StatusReason.METHOD_NOT_ALLOWED.code()) {
            return RouteErrors.methodNotAllowed().status();
        }
        String text = description == null ? status.reasonPhrase() : description;
        for (StatusReason reason : StatusReason.values()) {
            if (reason.code() == status.code()) {
                return ApiStatus.failure(reason, text, StatusDetails.NONE);
            }
        }
        return new ApiStatus(false, status.code(), "", text, StatusDetails.NONE, "");
    }
}
