package org.gridspace.local.memorymodel.interpreter;

import java.io.Serializable;
import java.util.Map;

/**
 * The checkpoint of a task.
 *
 * @param hasChildren whether threads or subtasks were running, which another attempt cannot continue
 */
record Progress(int number, int nextStep, boolean hasChildren, Map<String, Long> values) implements Serializable {}
