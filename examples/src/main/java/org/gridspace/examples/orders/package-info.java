/** A small service on entries: two consumers charge and ship orders. */
@NullMarked
package org.gridspace.examples.orders;

import org.jspecify.annotations.NullMarked;
