package org.gridspace.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a type as part of the supported API. A program that uses the type as the manual shows keeps working with later
 * releases, unless the changelog names an upgrade step. Interfaces that are not functional may gain methods.
 */
@PublicApi
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.TYPE)
public @interface PublicApi {}
