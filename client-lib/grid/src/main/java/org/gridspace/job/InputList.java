package org.gridspace.job;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.gridspace.annotation.Internal;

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
            text.append(input.isFolder() + "\t" + input.length() + "\t" + escape(input.root()) + "\t"
                    + escape(input.name()) + "\n");
        }
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static String escape(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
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
            String name = URLDecoder.decode(columns[3], StandardCharsets.UTF_8);
            String root = URLDecoder.decode(columns[2], StandardCharsets.UTF_8);
            inputs.put(name, new InputEntry(name, Boolean.parseBoolean(columns[0]), Long.parseLong(columns[1]), root));
        });
        return inputs;
    }
}
