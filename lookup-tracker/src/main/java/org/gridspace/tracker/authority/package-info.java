/**
 * A grid's authority: makes certificates and tokens, and keeps the books of its members. It works in the commands on its machine and on the threads of
 * that machine's tracker. Imports {@code keys}, and Elytron, which programs with a tracker of their own don't have.
 */
@NullMarked
package org.gridspace.tracker.authority;

import org.jspecify.annotations.NullMarked;
