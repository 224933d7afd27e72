/// Reads PEM files ([PemFile]). The reader is more lenient than Go's `encoding/pem` about
/// indentation and encodings, because people edit these files. Fields of objects are read as Go
/// reads them ([PemBlock#strict]).
///
/// The Java client has its own reader, because it is published without this module.
@NullMarked
package io.leme.common.pem;

import org.jspecify.annotations.NullMarked;
