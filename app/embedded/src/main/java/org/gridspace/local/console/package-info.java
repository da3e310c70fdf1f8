/**
 * Starts the web console for a program that asks for it, and keeps the console open after the program has ended. The
 * console itself is an optional dependency, which is found through {@link java.util.ServiceLoader}.
 */
@NullMarked
package org.gridspace.local.console;

import org.jspecify.annotations.NullMarked;
