/** The commands that run a tracker, a space, a worker, a node or a console until the process is asked to stop. */
@NullMarked
package org.gridspace.cli.command.service;

import org.jspecify.annotations.NullMarked;
