/** The JSON form of the answers of {@code org.gridspace.admin}, which the HTTP API and the commands share. */
@NullMarked
package org.gridspace.webui.json;

import org.jspecify.annotations.NullMarked;
