/**
 * Converts the values of fields and conditions to text for people, and back. Runs on the threads of its callers.
 */
@Internal
@NullMarked
package org.gridspace.admin.field;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
