/**
 * What a task is when it travels to a worker that has its program's class path ({@link org.gridspace.code.ProgramPacker}): its objects, the values of the program's static fields, and the classes that are
 * to be others there. Runs on the thread of the caller who submits; starts no thread and opens no connection.
 */
@NullMarked
package org.gridspace.code;

import org.jspecify.annotations.NullMarked;
