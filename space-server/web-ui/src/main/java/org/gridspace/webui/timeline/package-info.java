/**
 * The task timings of jobs: a bounded store, the task stream, statistics, failures, output, advice and reports. Runs on
 * the threads of its callers. Imports {@code diagnosis}, and depends neither on {@code model} nor on HTTP.
 */
@NullMarked
package org.gridspace.webui.timeline;

import org.jspecify.annotations.NullMarked;
