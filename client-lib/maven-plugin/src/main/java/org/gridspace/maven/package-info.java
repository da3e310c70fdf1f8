/**
 * The Maven plugin: weaves what a project has compiled, so that its shared objects are shared however it's started. Runs on the build's threads, modules side by
 * side. Imports {@code weaving} alone of the library.
 */
@NullMarked
package org.gridspace.maven;

import org.jspecify.annotations.NullMarked;
