/** The commands that show, change and consume queues. */
@NullMarked
package org.gridspace.cli.command.queue;

import org.jspecify.annotations.NullMarked;
