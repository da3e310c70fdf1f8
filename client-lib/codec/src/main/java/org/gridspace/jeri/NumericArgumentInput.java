package org.gridspace.jeri;

import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectStreamClass;

/**
 * Reads the {@code long} arguments of a remote call and skips object arguments of any class. The stream reports every
 * class as missing, so Java serialization discards the object data. Confined to the reading thread.
 */
final class NumericArgumentInput extends ObjectInputStream {
    private static final long MAX_BYTES = 1L << 20;
    private static final long MAX_DEPTH = 64;
    private static final long MAX_ARRAY = 1L << 16;
    private static final String PRIMITIVE_ARRAY = "\\[+[ZBCSIJFD]";

    NumericArgumentInput(InputStream in) throws IOException {
        super(in);
        setObjectInputFilter(
                info -> info.streamBytes() > MAX_BYTES || info.depth() > MAX_DEPTH || info.arrayLength() > MAX_ARRAY
                        ? ObjectInputFilter.Status.REJECTED
                        : ObjectInputFilter.Status.ALLOWED);
    }

    /** Reads arguments of the given types. Anything after the last {@code long} argument is left unread. */
    Object[] read(Class<?>... types) throws IOException {
        var arguments = new Object[types.length];
        int end = types.length;
        while (end > 0 && types[end - 1] != long.class) {
            end--;
        }
        for (int i = 0; i < end; i++) {
            if (types[i] == long.class) {
                arguments[i] = readLong();
            } else {
                skipObject();
            }
        }
        return arguments;
    }

    private void skipObject() throws IOException {
        try {
            readObject();
        } catch (ClassNotFoundException e) {
            return; // expected: the object has been skipped
        }
    }

    /** Resolves only primitive array classes, which cannot be skipped without their class. */
    @Override
    protected Class<?> resolveClass(ObjectStreamClass type) throws IOException, ClassNotFoundException {
        if (type.getName().matches(PRIMITIVE_ARRAY)) {
            return super.resolveClass(type);
        }
        throw new ClassNotFoundException(type.getName());
    }

    @Override
    protected Class<?> resolveProxyClass(String... interfaces) throws ClassNotFoundException {
        throw new ClassNotFoundException("the arguments of this remote call may not contain proxy classes");
    }
}
