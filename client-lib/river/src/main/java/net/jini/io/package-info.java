/**
 * A class of ours in River's package, in place of its own: the stream that JERI's calls and marshalled objects are written with. Imports River only.
 */
package net.jini.io;
