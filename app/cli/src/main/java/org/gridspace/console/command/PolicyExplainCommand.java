package org.gridspace.console.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.console.outcome.ExitCode;
import org.gridspace.console.output.Json;
import org.gridspace.policy.PolicyPlace;
import org.gridspace.policy.PolicyPreview;
import org.gridspace.policy.PolicyProblem;
import org.gridspace.policy.SandboxProfile;
import org.gridspace.worker.sandbox.Explanation;
import org.gridspace.worker.sandbox.Explanation.Hold;
import org.gridspace.worker.sandbox.Explanation.Line;
import org.gridspace.worker.sandbox.Sandbox;
import org.gridspace.worker.sandbox.SandboxLevel;
import org.gridspace.worker.sandbox.SandboxUnavailable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gridspace policy explain}: what a task under a policy can and can't do, and by whose doing. */
@Command(
        name = "explain",
        mixinStandardHelpOptions = true,
        header = "Says what a task under a policy can and can't do, and what holds it.",
        description = {
            "Reads a Java policy file, opens a sandbox under it as a worker would, and prints for every subject"
                    + " whether a task can, how far, and which layer holds it to that on this machine: the system"
                    + " (kernel), the security manager, the child's runtime, or the worker. What one layer holds alone"
                    + " is marked. A path that isn't there is said to be missing.",
            "A policy that is wrong, or asks for what nobody can promise, ends with 3 and the file:line:column of all"
                    + " that is wrong."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields before call
public final class PolicyExplainCommand extends GridCommand {
    @Mixin
    private OutputOptions output;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "FILE",
            description = "The Java policy file. Default: the one that workers use unless they're given another.")
    private @Nullable Path file;

    @Option(
            names = "--level",
            paramLabel = "LEVEL",
            description = "Asks about this sandbox level, and not the one that this machine reaches.")
    private @Nullable String level;

    /** What opening a sandbox came to: the level if there is one, and what is missing for a higher one. */
    private record Reached(@Nullable SandboxLevel level, List<String> missing) {}

    @Override
    public Integer call() throws Exception {
        SandboxLevel asked = asked();
        PolicyPreview preview = PolicyPreview.read(file == null ? PolicyPlace.standard() : file);
        Reached reached = reached(preview.here(), asked);
        SandboxLevel about = asked == null ? reached.level() : asked;
        if (about == null) {
            throw new IllegalStateException("a sandbox has a level, or opening it fails");
        }
        Explanation explanation = Explanation.of(preview.profile(), about);
        if (output.json()) {
            Json.print(out(), json(explanation, reached, preview.absent()));
        } else {
            new ExplanationText(out()).print(title(about, reached), missing(reached, preview.absent()), explanation);
        }
        return ExitCode.DONE.number();
    }

    private String name() {
        return file == null ? "worker.policy" : file.toString();
    }

    private @Nullable SandboxLevel asked() {
        if (level == null) {
            return null;
        }
        for (SandboxLevel each : SandboxLevel.values()) {
            if (each.toString().equals(level)) {
                return each;
            }
        }
        throw Misuse.of("--level " + level + ": "
                + Arrays.stream(SandboxLevel.values())
                        .map(SandboxLevel::toString)
                        .collect(Collectors.joining(" or ")));
    }

    /** Finds out by trying; where another level is asked about, a failure is no reason not to answer. */
    private static Reached reached(SandboxProfile profile, @Nullable SandboxLevel asked)
            throws PolicyProblem, IOException {
        try (Sandbox sandbox = Sandbox.open(profile, null, 1)) {
            return new Reached(sandbox.level(), sandbox.missing());
        } catch (PolicyProblem | SandboxUnavailable e) {
            if (asked == null) {
                throw e;
            }
            return new Reached(null, List.of(String.valueOf(e.getMessage())));
        }
    }

    private String title(SandboxLevel about, Reached reached) {
        String start = name() + " at the sandbox level " + about;
        SandboxLevel here = reached.level();
        if (here == null) {
            return start + " (this machine can't keep this policy)";
        }
        return start
                + (here == about ? ", which this machine reaches by trial" : " (this machine reaches " + here + ")");
    }

    private static List<String> missing(Reached reached, List<Path> absent) {
        return Stream.concat(
                        absent.stream()
                                .map(path -> path + " isn't here: a worker refuses this policy until it is made"),
                        reached.missing().stream())
                .toList();
    }

    private Object json(Explanation explanation, Reached reached, List<Path> absent) {
        SandboxLevel here = reached.level();
        return Json.object(
                "policy",
                name(),
                "level",
                explanation.level().toString(),
                "reached",
                here == null ? null : here.toString(),
                "missing",
                reached.missing(),
                "absent",
                absent.stream().map(Path::toString).toList(),
                "lines",
                explanation.lines().stream().map(PolicyExplainCommand::json).toList());
    }

    private static Object json(Line line) {
        return Json.object(
                "group",
                line.group(),
                "what",
                line.what(),
                "answer",
                line.answer().toString(),
                "detail",
                line.detail(),
                "heldBy",
                line.holds().stream().map(PolicyExplainCommand::json).toList(),
                "singlyHeld",
                line.singlyHeld());
    }

    private static Object json(Hold hold) {
        return Json.object("layer", hold.layer().toString(), "by", hold.by());
    }
}
