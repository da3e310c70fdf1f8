package org.gridspace.job;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.gridspace.annotation.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the list of a job's inputs. Tasks refer to the list by its hash ({@link QueuedTaskEntry#inputs}). The list
 * has one line for each input: whether it is a folder, its length, its root hash and its name, separated by tabs.
 * Stateless.
 */
@Internal
public final class InputList {
    private static final int COLUMNS = 4;

    private InputList() {}

    /** Encodes the inputs. */
    public static byte[] encode(List<InputEntry> inputs) {
        var text = new StringBuilder();
        for (InputEntry input : inputs) {
            long length = input.length == null ? 0 : input.length;
            text.append(Boolean.TRUE.equals(input.folder))
                    .append('\t')
                    .append(length)
                    .append('\t');
            text.append(escape(input.root))
                    .append('\t')
                    .append(escape(input.name))
                    .append('\n');
        }
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static String escape(@Nullable String text) {
        return URLEncoder.encode(String.valueOf(text), StandardCharsets.UTF_8);
    }

    /**
     * Returns the inputs by name.
     *
     * @throws IllegalArgumentException if the list is malformed
     */
    public static Map<String, InputEntry> decode(byte[] list) {
        Map<String, InputEntry> inputs = new HashMap<>();
        new String(list, StandardCharsets.UTF_8).lines().forEach(line -> {
            String[] columns = line.split("\t", COLUMNS);
            if (columns.length != COLUMNS) {
                throw new IllegalArgumentException("the job's list of inputs is malformed");
            }
            var input = new InputEntry();
            input.folder = Boolean.parseBoolean(columns[0]);
            input.length = Long.parseLong(columns[1]);
            input.root = URLDecoder.decode(columns[2], StandardCharsets.UTF_8);
            input.name = URLDecoder.decode(columns[3], StandardCharsets.UTF_8);
            inputs.put(input.name, input);
        });
        return inputs;
    }
}
