/**
 * A class of ours inside of JERI's package, because what it needs is visible only there: it finds the object behind a stub of this process. JERI's own classes join it when
 * this artifact is shaded. Imports JERI only.
 */
package com.sun.jini.jeri.internal.runtime;
