/// Finds the blocks of PEM files, and decodes the keys in them. It is more lenient than Go's
/// `encoding/pem` about indentation and encodings, because people edit these files.
///
/// The store's `tls` and the gateway's `pki` choose among the blocks, as etcd and Kubernetes do,
/// and name the file in errors. The client has its own reader, because it is published without this
/// module.
@NullMarked
package io.leme.common.pem;

import org.jspecify.annotations.NullMarked;
