/**
 * The HTTP server of the web console: static pages, JSON API and authentication. It runs on Netty; calls to spaces,
 * which may block, run on separate threads.
 */
@NullMarked
package org.gridspace.webui.http;

import org.jspecify.annotations.NullMarked;
