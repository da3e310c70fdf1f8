package org.gridspace.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.gridspace.annotation.PublicApi;

/**
 * Marks a method of a bean as the handler of a consumer. Its only parameter is the entry. It returns nothing, an entry, a
 * {@link org.gridspace.client.Write}, or a collection or {@code Optional} of these, which replace the entry in one step. If it throws,
 * the entry is retried, so the method can run more than once for an entry.
 *
 * <pre>{@code
 * @SpaceListener(threads = 8, oneAtATime = "customer")
 * Shipment ship(Order order) { ... }
 * }</pre>
 *
 * <p>The attributes that are strings may contain placeholders such as <code>${shop.region}</code>.
 */
@PublicApi
@Documented
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
public @interface SpaceListener {
    /** Returns the number of entries that this instance of the application handles at the same time. */
    int threads() default 1;

    /**
     * Returns the conditions that an entry must all meet, such as {@code state=OPEN} or {@code priority>=3}. The operators are
     * {@code =}, {@code !=}, {@code <}, {@code <=}, {@code >} and {@code >=}. The syntax is that of the commands, so a value may
     * name its type, as in {@code note=string:a and b=c}.
     */
    String[] where() default {};

    /** Returns a field whose entries with equal values are handled one at a time, oldest first, or an empty string for none. */
    String oneAtATime() default "";

    /**
     * Returns the number of entries that all instances together handle at a time for each value of the field {@link #per}, or 0 for
     * no limit. The values take turns; see {@link org.gridspace.client.Query#atATime}.
     */
    int atATime() default 0;

    /** Returns the field to whose values {@link #atATime} applies. Set both or neither, and not together with {@link #oneAtATime}. */
    String per() default "";

    /**
     * Returns the time after which a call is interrupted and its attempt fails, such as {@code 5m}, or an empty string for no limit;
     * see {@link org.gridspace.client.ConsumeOptions.Builder#timeout}.
     */
    String timeout() default "";

    /** Returns the number of attempts after which an entry is dead, or 0 to use {@link #retryFor}. */
    int attempts() default 0;

    /** Returns the time for which an entry is retried, such as {@code 30m}. If neither it nor {@link #attempts} is set, it is a day. */
    String retryFor() default "";

    /** Returns whether entries may be claimed ahead of a quick method; see {@link org.gridspace.client.ConsumeOptions.Builder#claimAhead}. */
    boolean claimAhead() default true;
}
