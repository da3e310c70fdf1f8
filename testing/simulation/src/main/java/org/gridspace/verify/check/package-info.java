/**
 * Judges histories: is there an order of the operations, each at one moment between its invocation and its response, in which a space
 * would have answered what the clients were told? Pure functions over {@code org.gridspace.verify.history}; imports nothing else of ours.
 */
@NullMarked
package org.gridspace.verify.check;

import org.jspecify.annotations.NullMarked;
