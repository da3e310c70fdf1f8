package org.gridspace.client;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.gridspace.annotation.PublicApi;

/**
 * Declares that a field or a record component has been renamed, so that it receives the values that were stored under an earlier
 * name. This also works for the records and objects inside an entry, and for the values of maps, queues and atomic
 * references. While such entries wait, a condition on the field is refused.
 *
 * <pre>{@code
 * record Payment(String id, @FormerName("cents") long amountInCents) {}
 * }</pre>
 */
@PublicApi
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.FIELD)
public @interface FormerName {
    /** Returns the earlier names. */
    String[] value();
}
