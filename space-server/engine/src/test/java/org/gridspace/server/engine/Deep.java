package org.gridspace.server.engine;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.gridspace.server.engine.command.CommandOutcome;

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
        boolean isRefusal = value.getClass().getSimpleName().equals(CommandOutcome.Refused.class.getSimpleName());
        try {
            for (RecordComponent component : value.getClass().getRecordComponents()) {
                var accessor = component.getAccessor();
                accessor.setAccessible(true);
                Object part = accessor.invoke(value);
                // An earlier release may lack a component that is null, and may word a refusal differently.
                if (part != null && !(isRefusal && part instanceof String)) {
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
