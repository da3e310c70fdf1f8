package org.gridspace.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a type, a member or all types of a package as an implementation detail that is not part of the supported API.
 * The element is public only because other parts of Gridspace use it. Programs should use the types marked
 * {@link PublicApi} instead. On a package, the annotation does not cover the types that are marked {@link PublicApi}.
 */
@PublicApi
@Documented
@Retention(RetentionPolicy.CLASS)
@Target({ElementType.TYPE, ElementType.PACKAGE, ElementType.METHOD, ElementType.CONSTRUCTOR})
public @interface Internal {}
