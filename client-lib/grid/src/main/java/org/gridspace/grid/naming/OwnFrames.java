package org.gridspace.grid.naming;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Folds the frames of a stack trace with which Gridspace has called the user's code. Stateless. */
public final class OwnFrames {
    private static final String AT = "\\s+at (?:app//)?";
    private static final Pattern CALLER =
            Pattern.compile(AT + "org\\.gridspace\\.(?:travel\\.batch|sandbox\\.runtime|cli\\.replay)\\..*|" + AT
                    + ".*\\.ThreadTaskRunner\\..*");
    private static final Pattern BELOW = Pattern.compile(AT + "(?:org\\.gridspace\\.|java\\.base[/@]).*");

    private OwnFrames() {}

    /** Replaces each run of such frames by one line that counts them. */
    public static String fold(String trace) {
        List<String> lines = new ArrayList<>();
        int run = 0;
        for (String line : trace.lines().toList()) {
            run = (run == 0 ? CALLER : BELOW).matcher(line).matches() ? run + 1 : 0;
            if (run > 1) {
                lines.set(
                        lines.size() - 1,
                        line.substring(0, line.indexOf("at ")) + "... " + run + " frames of Gridspace");
            } else {
                lines.add(line);
            }
        }
        return String.join("\n", lines);
    }
}
