package org.gridspace.admin.timeline;

import java.util.List;
import java.util.regex.Pattern;
import org.gridspace.grid.naming.OwnFrames;

/**
 * Says where a running task is. Immutable.
 *
 * @param frame the topmost frame of the user's code, or empty if the task's thread runs none
 * @param calls the frame that {@code frame} calls, or else the topmost one; empty if the user's code is on top
 * @param stack the frames below {@code frame}, with those of Gridspace folded
 * @param threads the complete stacks of all threads of the task
 */
public record TaskLocation(int task, String frame, String calls, String stack, String threads) {
    private static final Pattern NOT_THE_USERS =
            Pattern.compile("(?:java|jdk)\\.[\\w.]+[@/].*|org\\.gridspace\\.(?!example).*");

    /** Finds the user's code in the stack of the task's own thread. */
    public static TaskLocation of(StackRequest.Stack answer) {
        List<String> lines = answer.lines().stream()
                .skip(1)
                .takeWhile(line -> line.startsWith(" "))
                .filter(line -> !line.contains("$$Lambda"))
                .map(line -> line.replaceFirst("at [^/(]*//", "at "))
                .toList();
        List<String> frames = lines.stream()
                .map(line -> line.strip().replaceFirst("^at ", ""))
                .toList();
        int top = (int) frames.stream()
                .takeWhile(frame ->
                        frame.equals("...") || NOT_THE_USERS.matcher(frame).matches())
                .count();
        String threads = String.join("\n", answer.lines());
        if (top == frames.size()) {
            return new TaskLocation(answer.task(), "", frames.isEmpty() ? "" : method(frames.get(0)), "", threads);
        }
        return new TaskLocation(
                answer.task(),
                frames.get(top),
                top == 0 ? "" : method(frames.get(top - 1)),
                OwnFrames.fold(String.join("\n", lines.subList(top + 1, lines.size())))
                        .stripIndent(),
                threads);
    }

    private static String method(String frame) {
        return frame.replaceFirst("\\(.*", "").replaceFirst("^(?:java|jdk)\\.[^/]*/", "");
    }
}
