/**
 * Gives a Spring Boot application a space: the beans {@code Grid} and {@code TypedSpace}, listeners, health and metrics. It uses only
 * what Spring Boot 3.5 and 4 have in common, except for the health indicators.
 */
@Internal
@NullMarked
package org.gridspace.spring;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
