/** The commands that run the benchmarks and the verification. */
@NullMarked
package org.gridspace.cli.command.check;

import org.jspecify.annotations.NullMarked;
