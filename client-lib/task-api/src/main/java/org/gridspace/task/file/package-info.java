/**
 * Implements {@link org.gridspace.task.GridFile} in programs and in sandbox processes.
 *
 * <p>A file is sent as a {@link org.gridspace.task.file.FileContent}: the bytes of a small file, or the name of a blob. The
 * place of a file on this machine is never one of its fields, so no serialized data can name a local file.
 */
@Internal
@NullMarked
package org.gridspace.task.file;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
