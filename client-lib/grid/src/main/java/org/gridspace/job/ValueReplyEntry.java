package org.gridspace.job;

import static org.gridspace.job.SymmetricKey.part;

import java.nio.charset.StandardCharsets;
import java.util.UUID;
import net.jini.core.entry.Entry;
import org.gridspace.annotation.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The master's reply to a {@link ValueRequestEntry}. Its text is encrypted with the value's name, which only the tasks
 * that hold the value know, and for a trusted worker also with the job's key. In a template, null fields match any value.
 */
@Internal
public final class ValueReplyEntry implements Entry {
    private static final long serialVersionUID = 1L;

    /** The ID of the job. */
    public @Nullable UUID job;

    /** The ID of the request. */
    public @Nullable UUID request;

    /** The encrypted text: the reference to the uploaded blob, or else the reason why there is none. */
    public byte @Nullable [] sealed;

    /** Creates a template that matches every reply. */
    public ValueReplyEntry() {}

    /** Returns a template that matches the reply to a request. */
    public static ValueReplyEntry template(ValueRequestEntry asked) {
        var template = new ValueReplyEntry();
        template.job = asked.job;
        template.request = asked.request;
        return template;
    }

    /** Returns the reply with the given text. */
    public static ValueReplyEntry to(ValueRequestEntry asked, @Nullable JobKey key, String text) {
        ValueReplyEntry reply = template(asked);
        reply.sealed = keyOf(asked, key).seal(part(text));
        return reply;
    }

    /**
     * Decrypts the text.
     *
     * @throws IllegalArgumentException if the reply is forged, or concerns another value
     */
    public String text(ValueRequestEntry asked, @Nullable JobKey key) {
        return new String(keyOf(asked, key).open(part(sealed)), StandardCharsets.UTF_8);
    }

    private static SymmetricKey keyOf(ValueRequestEntry asked, @Nullable JobKey key) {
        byte[] name = part("value " + asked.value);
        return new SymmetricKey(key != null && Boolean.TRUE.equals(asked.hasKey) ? key.valueKey(name) : name);
    }
}
