/**
 * The metrics that Prometheus scrapes: their names, and their values for a grid and for the spaces of one process. Runs
 * on threads that may block, and only during a scrape. Only {@link org.gridspace.webui.metrics.Scrape} imports the
 * Prometheus client, so a process that is never scraped does not load that library.
 */
@NullMarked
package org.gridspace.webui.metrics;

import org.jspecify.annotations.NullMarked;
