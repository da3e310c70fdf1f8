/**
 * The web console, which shows spaces in a browser. This package locates the spaces, {@code model} collects their
 * state, {@code diagnosis} explains it in sentences, and {@code http} serves it.
 */
@NullMarked
package org.gridspace.webui;

import org.jspecify.annotations.NullMarked;
