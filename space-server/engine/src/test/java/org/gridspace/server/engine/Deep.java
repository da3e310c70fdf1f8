package org.gridspace.server.engine;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/**
 * Formats records as text, including the contents of their arrays, so that the output of two engines can be compared.
 */
final class Deep {
    private Deep() {}

    static String text(Object value) {
        if (value instanceof byte[] bytes) {
            return HexFormat.of().formatHex(bytes);
        } else if (value instanceof long[] numbers) {
            return Arrays.toString(numbers);
        } else if (value instanceof List<?> list) {
            var texts = new ArrayList<String>();
            list.forEach(each -> texts.add(text(each)));
            return texts.toString();
        }
        return value instanceof Record ? record(value) : String.valueOf(value);
    }

    private static String record(Object value) {
        var text = new StringBuilder(value.getClass().getSimpleName()).append('(');
        try {
            for (RecordComponent component : value.getClass().getRecordComponents()) {
                var accessor = component.getAccessor();
                accessor.setAccessible(true);
                Object part = accessor.invoke(value);
                if (part != null) { // omit nulls: an earlier release may lack the component
                    text.append(component.getName())
                            .append('=')
                            .append(text(part))
                            .append(' ');
                }
            }
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
        return text.append(')').toString();
    }
}
