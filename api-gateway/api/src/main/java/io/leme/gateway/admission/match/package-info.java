/// Which requests a webhook or an admission policy is about: rules, selectors and match conditions.
@NullMarked
package io.leme.gateway.admission.match;

import org.jspecify.annotations.NullMarked;
