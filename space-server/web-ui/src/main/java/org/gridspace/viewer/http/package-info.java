/** The console's own HTTP server: its pages, its API, and who may do what. Two threads of Netty's; what asks spaces and may block runs elsewhere. */
@NullMarked
package org.gridspace.viewer.http;

import org.jspecify.annotations.NullMarked;
