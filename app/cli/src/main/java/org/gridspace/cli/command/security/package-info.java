/** The commands for keys, invitations and policy files. */
@NullMarked
package org.gridspace.cli.command.security;

import org.jspecify.annotations.NullMarked;
