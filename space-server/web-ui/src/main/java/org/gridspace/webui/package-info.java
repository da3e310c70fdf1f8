/**
 * The web console, which shows spaces in a browser. This package locates the spaces, {@code org.gridspace.admin}
 * collects and explains their state, and {@code http} serves it.
 */
@NullMarked
package org.gridspace.webui;

import org.jspecify.annotations.NullMarked;
