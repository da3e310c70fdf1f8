package org.gridspace.cli.command.security;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.gridspace.worker.sandbox.PolicyExplanation;
import org.gridspace.worker.sandbox.PolicyExplanation.Access;
import org.gridspace.worker.sandbox.PolicyExplanation.Enforcer;
import org.gridspace.worker.sandbox.PolicyExplanation.Line;

/** Prints the explanation of a policy file as a table of at most 100 columns. Confined to one thread. */
final class PolicyExplanationPrinter {
    private static final int WIDTH = 100;
    private static final int ACTION_WIDTH = 30;
    private static final int MARK_WIDTH = 3;
    private static final int ANSWER_WIDTH = 30;
    private static final int ENFORCED_BY_WIDTH = WIDTH - 2 - ACTION_WIDTH - MARK_WIDTH - ANSWER_WIDTH - 1;

    private final PrintWriter out;

    PolicyExplanationPrinter(PrintWriter out) {
        this.out = out;
    }

    void print(String title, List<String> missing, PolicyExplanation explanation) {
        wrapped(title, WIDTH).forEach(out::println);
        for (String each : missing) {
            List<String> lines = wrapped(each, WIDTH - 11);
            for (int i = 0; i < lines.size(); i++) {
                out.println((i == 0 ? "  missing: " : " ".repeat(11)) + lines.get(i));
            }
        }
        String group = "";
        for (Line line : explanation.lines()) {
            if (!line.group().equals(group)) {
                group = line.group();
                out.println();
                row(group, "", group.equals("Limits") ? "AT MOST" : "CAN IT?", "HELD BY", "");
            }
            row(line.what(), mark(line), answer(line), held(line), "  ");
        }
        out.println();
        out.println("Enforcing layers: system = the kernel, runtime = the JVM of the sandbox process.");
        out.println(
                "! enforced by one layer only: a flaw in that layer defeats" + " it.   !! not enforced at this level.");
        out.flush();
    }

    private static String mark(Line line) {
        if (line.answer() == Access.UNHELD) {
            return "!!";
        }
        return line.singlyHeld() ? "!" : "";
    }

    private static String answer(Line line) {
        return switch (line.answer()) {
            case ALLOWED -> "yes: " + line.detail();
            case REFUSED -> line.detail().isEmpty() ? "no" : "no: " + line.detail();
            case LIMITED -> line.detail();
            case UNHELD -> line.detail().isEmpty() ? "YES" : "YES; granted: " + line.detail();
        };
    }

    private static String held(Line line) {
        return line.holds().stream().map(PolicyExplanationPrinter::held).collect(Collectors.joining("; "));
    }

    private static String held(Enforcer enforcer) {
        return enforcer.by().isEmpty() ? enforcer.layer().toString() : enforcer.layer() + ": " + enforcer.by();
    }

    private void row(String what, String mark, String answer, String held, String indent) {
        List<String> answers = wrapped(answer, ANSWER_WIDTH);
        List<String> holders = wrapped(held, ENFORCED_BY_WIDTH);
        for (int i = 0; i < Math.max(answers.size(), holders.size()); i++) {
            String line = pad(i == 0 ? indent + what : "", ACTION_WIDTH + 2)
                    + pad(i == 0 ? mark : "", MARK_WIDTH)
                    + pad(i < answers.size() ? answers.get(i) : "", ANSWER_WIDTH + 1)
                    + (i < holders.size() ? holders.get(i) : "");
            out.println(line.stripTrailing());
        }
    }

    private static String pad(String text, int width) {
        return text + " ".repeat(Math.max(0, width - text.length()));
    }

    /**
     * Splits text into lines of at most {@code width} characters. Breaks at spaces, or inside a word that is too long.
     */
    static List<String> wrapped(String text, int width) {
        List<String> lines = new ArrayList<>();
        StringBuilder line = new StringBuilder();
        for (String word : text.split(" ", -1)) {
            String rest = word;
            if (line.length() > 0 && line.length() + 1 + rest.length() > width) {
                lines.add(line.toString());
                line.setLength(0);
            }
            while (rest.length() > width) {
                lines.add(rest.substring(0, width));
                rest = rest.substring(width);
            }
            line.append(line.length() > 0 ? " " : "").append(rest);
        }
        lines.add(line.toString());
        return lines;
    }
}
