package org.gridspace.codec;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Holds the built-in encoders and decoders for JDK classes. Encoders are indexed by class, and decoders by type tag.
 * Immutable after class initialization.
 */
final class CodecRegistry {
    private static final int TAGS = 0x80;

    /** The codecs that most entries need. */
    private static final CodecRegistry BASIC = new CodecRegistry();

    static {
        ScalarCodecs.register(BASIC);
        ArrayCodecs.registerBytes(BASIC);
        EncoderSelector.register(BASIC);
    }

    private final Map<Class<?>, ValueEncoder> byClass = new HashMap<>();
    private final ValueEncoder.@Nullable Decoder[] byTag = new ValueEncoder.Decoder[TAGS];

    /** Holds the other codecs, which are created on first use because linking their lambdas slows a program's start. */
    private static final class Extended {
        static final CodecRegistry CODECS = new CodecRegistry();

        static {
            TimeCodecs.register(CODECS);
            ArrayCodecs.register(CODECS);
            CollectionCodecs.register(CODECS);
            MapCodecs.register(CODECS);
            CollectionViewCodec.register(CODECS);
            WrapperCodecs.register(CODECS);
        }
    }

    private CodecRegistry() {}

    /** Writes the part of a value that follows its type tag. */
    @FunctionalInterface
    interface Body<T> {
        void write(ValueWriter out, T value);
    }

    /** Registers the type tag, the encoder and the decoder of a class. */
    @SuppressWarnings("unchecked")
    <T> void add(int tag, Class<?> type, Body<T> body, ValueEncoder.Decoder decoder) {
        writing(type, (out, value) -> {
            out.writeByte(tag);
            body.write(out, (T) value);
        });
        reading(tag, decoder);
    }

    void writing(Class<?> type, ValueEncoder encoder) {
        if (byClass.put(type, encoder) != null) {
            throw new IllegalStateException("duplicate encoder for " + type);
        }
    }

    /** Registers the existing encoder of {@code sameAs} for another class. */
    void alias(Class<?> type, Class<?> sameAs) {
        writing(type, Objects.requireNonNull(byClass.get(sameAs)));
    }

    void reading(int tag, ValueEncoder.Decoder decoder) {
        if (byTag[tag] != null) {
            throw new IllegalStateException("duplicate decoder for tag " + tag);
        }
        byTag[tag] = decoder;
    }

    /** Returns the built-in encoder of a class, or null if there is none. */
    static @Nullable ValueEncoder fixed(Class<?> type) {
        ValueEncoder basic = BASIC.byClass.get(type);
        return basic != null ? basic : Extended.CODECS.byClass.get(type);
    }

    static ValueEncoder.Decoder decoder(int tag) throws UnreadableValue {
        ValueEncoder.Decoder decoder = tag < TAGS ? BASIC.byTag[tag] : null;
        if (decoder == null && tag < TAGS) {
            decoder = Extended.CODECS.byTag[tag];
        }
        if (decoder == null) {
            throw tag < TAGS
                    ? UnreadableValue.malformed("unknown tag " + tag)
                    : new UnreadableValue(
                            "the value was written by a newer release of Gridspace; upgrade this program");
        }
        return decoder;
    }
}
