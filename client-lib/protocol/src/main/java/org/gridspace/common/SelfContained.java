package org.gridspace.common;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a class of Gridspace whose tasks need only its own jar and the client library, so that workers do not get the whole
 * class path. Their results depend on no entry, so they can be cached, and their job survives a restart of the space.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface SelfContained {}
