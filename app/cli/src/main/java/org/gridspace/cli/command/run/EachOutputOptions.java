package org.gridspace.cli.command.run;

import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gridspace.console.each.OutputMode;
import org.gridspace.console.each.OutputPrinter;
import org.gridspace.console.each.Template;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code gridspace each} that determine when and how the output of commands is printed. */
final class EachOutputOptions {
    private static final Pattern ESCAPE = Pattern.compile("\\\\([0-3][0-7]{2}|[1-7tnr])");

    @Option(
            names = {"-k", "--keep-order", "--keeporder"},
            description = "Print the output in the order of the arguments. Default: as commands finish.")
    private boolean keepsOrder;

    @Option(names = "--tag", description = "Start each line of output with the arguments and a tab. Default: off.")
    private boolean isTagged;

    @Option(
            names = {"--tagstring", "--tag-string"},
            paramLabel = "TEXT",
            description =
                    "Start each line of output with this text and a tab. It may contain replacement strings. Default: none.")
    private @Nullable String tag;

    @Option(
            names = {"--line-buffer", "--line-buffered", "--linebuffer", "--linebuffered", "--lb"},
            description = "Print each line as soon as it is complete. Default: when the command ends.")
    private boolean buffersLines;

    @Option(
            names = {"-u", "--ungroup"},
            description =
                    "Print output at once, even parts of lines; -k and tags then have no effect. Default: when the command ends.")
    private boolean isUngrouped;

    @Option(
            names = "-t",
            description = "Print each command on standard error when it starts, as --verbose also does. Default: off.")
    private boolean printsCommands;

    @Option(names = "--group", hidden = true, description = "Overrides an earlier -u or --line-buffer. Default: off.")
    void setGrouped(boolean isGrouped) {
        isUngrouped &= !isGrouped;
        buffersLines &= !isGrouped;
    }

    /** @param needsStarts whether the start of each command must be known */
    OutputMode mode(boolean needsStarts) {
        return isUngrouped
                ? OutputMode.BYTES
                : buffersLines
                        ? OutputMode.LINES
                        : needsStarts || printsCommands ? OutputMode.START : OutputMode.GROUPED;
    }

    /** @param templates makes the template of a tag */
    OutputPrinter printer(Function<String, Template> templates, boolean isVerbose, boolean isDryRun) {
        boolean isRaw = isUngrouped && !isDryRun;
        Template prefix = tag == null
                ? isTagged ? Template.ofText("{}") : null
                : templates.apply(ESCAPE.matcher(tag)
                        .replaceAll(
                                found -> Matcher.quoteReplacement(found.group().translateEscapes())));
        return new OutputPrinter(
                isRaw ? null : prefix,
                tag != null || buffersLines ? "\r\n" : "\n", // --tag alone does not split CRLF
                keepsOrder && !isRaw,
                isVerbose || printsCommands);
    }
}
