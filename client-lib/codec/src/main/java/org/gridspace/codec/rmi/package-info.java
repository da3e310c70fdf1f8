/**
 * Stubs of Java's own RMI as values of entries. Java connects to the address in a stub when it reads one; these are read in its place and do so when somebody calls them. They
 * have the simple names of the classes that they stand for, which Java serialization compares. Imports nothing of ours.
 */
@NullMarked
package org.gridspace.codec.rmi;

import org.jspecify.annotations.NullMarked;
