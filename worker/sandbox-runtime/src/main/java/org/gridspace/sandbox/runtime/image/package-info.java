/**
 * Builds and locates runtime images, from which sandbox processes start: a local Java installation, the runtime jars,
 * and a class archive. This code runs on the calling thread, in the worker or during the build, and never in a sandbox
 * process. It imports {@code org.gridspace.sandbox.runtime} only to locate the runtime's classes.
 */
@NullMarked
package org.gridspace.sandbox.runtime.image;

import org.jspecify.annotations.NullMarked;
