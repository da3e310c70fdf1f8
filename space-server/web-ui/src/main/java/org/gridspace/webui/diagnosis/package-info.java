/**
 * Explains in sentences why a request is blocked, and formats values for display. The browser, the command line and the
 * API share these texts. Contains only functions and immutable data.
 */
@NullMarked
package org.gridspace.webui.diagnosis;

import org.jspecify.annotations.NullMarked;
