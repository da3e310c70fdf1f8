package org.gridspace.codec;

import java.io.Externalizable;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Proxy;
import java.util.EnumSet;

/** Selects and caches the encoder for each class. Thread-safe. */
final class EncoderSelector {
    private static final ClassValue<ValueEncoder> ENCODERS = new ClassValue<>() {
        @Override
        protected ValueEncoder computeValue(Class<?> type) {
            return choose(type);
        }
    };

    private EncoderSelector() {}

    static ValueEncoder of(Class<?> type) {
        return ENCODERS.get(type);
    }

    static void register(CodecRegistry registry) {
        registry.reading(TypeTag.ENUM, EncoderSelector::readEnum);
        registry.add(
                TypeTag.CLASS,
                Class.class,
                (ValueWriter out, Class<?> value) -> out.putText(value.getName()),
                in -> in.classes().named(in.text()));
        registry.reading(TypeTag.OBJECT, in -> FieldByFieldCodec.read(in, false));
        registry.reading(TypeTag.RECORD, in -> FieldByFieldCodec.read(in, true));
        registry.reading(TypeTag.SERIALIZED, JavaSerializationCodec::read);
    }

    private static ValueEncoder choose(Class<?> type) {
        ValueEncoder fixed = CodecRegistry.fixed(type);
        if (fixed != null) {
            return fixed;
        }
        if (type.isArray()) {
            return ArrayCodecs::writeObjects;
        }
        if (Enum.class.isAssignableFrom(type)) {
            return EncoderSelector::writeEnum;
        }
        if (EnumSet.class.isAssignableFrom(type)) {
            return CollectionCodecs::writeEnumSet;
        }
        if (!Serializable.class.isAssignableFrom(type)) {
            return forUnserializable(type);
        }
        if (Proxy.isProxyClass(type) || type.isHidden() || Reflection.isJdkClass(type) || serializesItself(type)) {
            return JavaSerializationCodec::write;
        }
        try {
            FieldByFieldCodec plain = FieldByFieldCodec.of(type);
            return plain == null ? JavaSerializationCodec::write : plain;
        } catch (InaccessibleObjectException e) {
            return JavaSerializationCodec::write; // the module of the class is not open to Gridspace
        }
    }

    private static ValueEncoder forUnserializable(Class<?> type) {
        String reason = type.getName() + " is not Serializable; let it implement Serializable, or ";
        try {
            return type.isRecord() ? FieldByFieldCodec.ofRecord(type) : refusing(reason + "store its data instead");
        } catch (InaccessibleObjectException e) {
            return refusing(reason + "open its package to Gridspace");
        }
    }

    private static ValueEncoder refusing(String reason) {
        return (out, value) -> {
            if (!out.putPlainCopy(value)) {
                throw new UnwritableValueException(reason);
            }
        };
    }

    /** Returns whether the class or one of its superclasses customizes its serialized form. */
    private static boolean serializesItself(Class<?> type) {
        if (Externalizable.class.isAssignableFrom(type)) {
            return true;
        }
        for (Class<?> c = type; c != null && c != Object.class; c = c.getSuperclass()) {
            boolean plain = c == Number.class || c == Record.class;
            if (Reflection.isJdkClass(c) ? !plain && Serializable.class.isAssignableFrom(c) : declaresHook(c)) {
                return true;
            }
        }
        return false;
    }

    private static boolean declaresHook(Class<?> type) {
        return Reflection.declaredMethod(type, "writeObject", ObjectOutputStream.class)
                || Reflection.declaredMethod(type, "readObject", ObjectInputStream.class)
                || Reflection.declaredMethod(type, "readObjectNoData")
                || Reflection.declaredMethod(type, "writeReplace")
                || Reflection.declaredMethod(type, "readResolve")
                || Reflection.declaredField(type, "serialPersistentFields");
    }

    /** Writes an enum constant as its class, its ordinal (for ordering) and its name (for identification). */
    private static void writeEnum(ValueWriter out, Object value) {
        Enum<?> constant = (Enum<?>) value;
        out.writeByte(TypeTag.ENUM);
        out.putClass(constant.getDeclaringClass());
        out.putRawShort(constant.ordinal());
        out.putText(constant.name());
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private static Object readEnum(ValueReader in) throws UnreadableValue {
        Class type = in.namedEnum();
        in.rawShort();
        return Enum.valueOf(type, in.text());
    }
}
