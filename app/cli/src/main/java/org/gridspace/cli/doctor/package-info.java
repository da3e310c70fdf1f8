/**
 * Contains the checks of {@code gridspace doctor}. They run on the calling thread, which waits a limited time for other
 * machines. Does not depend on the command classes.
 */
@NullMarked
package org.gridspace.cli.doctor;

import org.jspecify.annotations.NullMarked;
