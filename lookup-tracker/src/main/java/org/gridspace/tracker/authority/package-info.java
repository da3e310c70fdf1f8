/**
 * Implements the certificate authority (CA) of a grid, which issues certificates and join tokens and keeps a record of
 * each member. It runs in command-line processes on the CA's machine and on the threads of that machine's tracker.
 * Imports {@code keys} and Elytron.
 */
@NullMarked
package org.gridspace.tracker.authority;

import org.jspecify.annotations.NullMarked;
