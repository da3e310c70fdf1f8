package org.gridspace.policy;

/**
 * A permission of the JDK that a policy grants to a job's classes. Immutable.
 *
 * @param className a permission class of {@code java.base}
 * @param target the target name, or an empty string
 * @param actions the actions, or an empty string
 */
public record JobPermission(String className, String target, String actions) {}
