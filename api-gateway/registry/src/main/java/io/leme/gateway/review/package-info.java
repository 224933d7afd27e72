/// Access and token reviews (`SubjectAccessReview`, `TokenReview` and others): they are created but
/// never stored, and the response contains the result in `status`.
///
/// Invariants: reviews use the same authorizer as the handler chain, so their result always matches
/// the treatment of real requests. Reviews about the caller itself need no permission; reviews
/// about others are authorized like any other request.
@NullMarked
package io.leme.gateway.review;

import org.jspecify.annotations.NullMarked;
