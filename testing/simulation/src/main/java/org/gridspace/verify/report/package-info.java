/** Histories as people read them: a page of its own in HTML, and lines of text. Pure functions; imports histories and verdicts only. */
@NullMarked
package org.gridspace.verify.report;

import org.jspecify.annotations.NullMarked;
