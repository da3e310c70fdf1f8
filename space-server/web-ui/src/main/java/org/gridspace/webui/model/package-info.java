/**
 * The data model of the console. Polls spaces, keeps one hour of history and derives alerts. Imports {@code diagnosis}
 * and does not depend on HTTP.
 */
@NullMarked
package org.gridspace.webui.model;

import org.jspecify.annotations.NullMarked;
