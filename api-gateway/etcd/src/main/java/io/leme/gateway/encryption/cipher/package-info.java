/// The ciphers of stored values, in the byte layouts of kube-apiserver. They know nothing of
/// prefixes or of where their keys come from.
@NullMarked
package io.leme.gateway.encryption.cipher;

import org.jspecify.annotations.NullMarked;
