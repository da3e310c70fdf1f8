package org.gridspace.client;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.gridspace.annotation.PublicApi;

/**
 * Allows a program to drop the stored values of fields that the class no longer has. Without it, a typed take or claim leaves
 * such an entry in the space. On an entry class, it also covers the records and objects inside the entry.
 *
 * <pre>
 * &#64;RemovedFields("fax")
 * record Customer(String id, String mail) {}
 * </pre>
 */
@PublicApi
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface RemovedFields {
    /** Returns the names of the removed fields. */
    String[] value();
}
