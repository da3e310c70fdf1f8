/** Delays the start of Log4j until a message needs it. Thread-safe; imports nothing of the product. */
@NullMarked
package org.gridspace.cli.logging;

import org.jspecify.annotations.NullMarked;
