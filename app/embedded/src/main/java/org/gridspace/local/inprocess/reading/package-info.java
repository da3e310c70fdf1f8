/**
 * Reads tasks where the program's own classes are. In a sandbox the classes that travelled have methods that make copies of their objects and bring lambdas back to life; the
 * program's own haven't, and reflection does it. What a stream calls {@code Copy} is this package's class of that name, and likewise the others: Java serialization compares simple names
 * only.
 */
@NullMarked
package org.gridspace.local.inprocess.reading;

import org.jspecify.annotations.NullMarked;
