/** Who may do what in a space: the text that says so, and the rights that each request needs. Values and functions; imports nothing of the server. */
@NullMarked
package org.gridspace.server.access;

import org.jspecify.annotations.NullMarked;
