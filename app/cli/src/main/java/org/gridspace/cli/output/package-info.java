/**
 * Formats command output as tables, JSON and a progress bar. Each object is confined to the thread of its command
 * unless documented otherwise; does not import the client, discovery or grid packages.
 */
@NullMarked
package org.gridspace.cli.output;

import org.jspecify.annotations.NullMarked;
