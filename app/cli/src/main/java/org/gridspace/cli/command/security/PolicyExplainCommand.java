package org.gridspace.cli.command.security;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.cli.command.BaseCommand;
import org.gridspace.cli.command.OutputOptions;
import org.gridspace.cli.command.UsageErrors;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.cli.output.Json;
import org.gridspace.policy.PolicyLocator;
import org.gridspace.policy.PolicyPreview;
import org.gridspace.policy.PolicyProblem;
import org.gridspace.policy.SandboxProfile;
import org.gridspace.worker.WorkerConfig;
import org.gridspace.worker.sandbox.OwnerAllowance;
import org.gridspace.worker.sandbox.PolicyExplanation;
import org.gridspace.worker.sandbox.PolicyExplanation.Enforcer;
import org.gridspace.worker.sandbox.PolicyExplanation.Line;
import org.gridspace.worker.sandbox.Sandbox;
import org.gridspace.worker.sandbox.SandboxLevel;
import org.gridspace.worker.sandbox.SandboxUnavailableException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Implements {@code gridspace policy explain}, which shows what a policy allows tasks to do and which layer enforces
 * each restriction.
 */
@Command(
        name = "explain",
        header = "Show what a policy allows and how it is enforced.",
        description = {
            "Read a Java policy file and open a sandbox with it, as a worker would. For each action,"
                    + " print whether a task may perform it, within which limits, and which layer enforces"
                    + " that on this machine: the system (kernel), the runtime of the"
                    + " sandbox process, or the worker. Restrictions that only one layer enforces are"
                    + " marked. Paths that do not exist are reported as missing.",
            "If the policy is invalid or cannot be enforced, the command prints each"
                    + " error with its file:line:column and exits with code 3."
        })
public final class PolicyExplainCommand extends BaseCommand {
    @Mixin
    private OutputOptions output;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "FILE",
            description = "Java policy file to explain. Default: the policy that workers use by default.")
    private @Nullable Path file;

    @Option(
            names = "--level",
            paramLabel = "LEVEL",
            description = "Sandbox level to explain: full, os or process. Default: the"
                    + " strongest level available on this machine.")
    private @Nullable String level;

    /** The result of opening a sandbox: the level reached, or null if none, and what is missing for a higher level. */
    private record SandboxProbe(@Nullable SandboxLevel level, List<String> missing) {}

    @Option(
            names = "--owner",
            description =
                    "Explain what the tasks of the worker's owner may do, on a worker with the default slots and memory. Default: the tasks of others.")
    private boolean isForOwner;

    @Override
    public Integer call() throws Exception {
        SandboxLevel asked = asked();
        PolicyPreview preview = PolicyPreview.read(file == null ? PolicyLocator.standard() : file);
        SandboxProbe reached = reached(preview.withoutAbsentPaths(), asked);
        SandboxLevel about = asked == null ? reached.level() : asked;
        if (about == null) {
            throw new IllegalStateException("internal error: the sandbox was opened, but reports no sandbox level");
        }
        WorkerConfig usual = WorkerConfig.draft(PolicyLocator.standard());
        SandboxProfile profile = isForOwner
                ? new OwnerAllowance(preview.profile(), usual.memory(), usual.slots())
                        .profileFor(OwnerAllowance.Needs.NONE)
                : preview.profile();
        PolicyExplanation explanation = PolicyExplanation.of(profile, about);
        if (output.json()) {
            Json.print(out(), json(explanation, reached, preview.absent()));
        } else {
            new PolicyExplanationPrinter(out())
                    .print(title(about, reached), missing(reached, preview.absent()), explanation);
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
        throw UsageErrors.of("--level " + level + ": must be one of "
                + Arrays.stream(SandboxLevel.values())
                        .map(SandboxLevel::toString)
                        .collect(Collectors.joining(", ")));
    }

    /**
     * Determines the available level by opening a sandbox. If the user asked about a specific level, a failure is
     * returned as part of the result instead of being thrown.
     */
    private static SandboxProbe reached(SandboxProfile profile, @Nullable SandboxLevel asked)
            throws PolicyProblem, IOException {
        try (Sandbox sandbox = Sandbox.open(profile, null, 1)) {
            return new SandboxProbe(sandbox.level(), sandbox.missing());
        } catch (PolicyProblem | SandboxUnavailableException e) {
            if (asked == null) {
                throw e;
            }
            return new SandboxProbe(null, List.of(String.valueOf(e.getMessage())));
        }
    }

    private String title(SandboxLevel about, SandboxProbe reached) {
        String start = name() + " at sandbox level " + about;
        SandboxLevel here = reached.level();
        if (here == null) {
            return start + " (this machine cannot enforce this policy)";
        }
        return start
                + (here == about
                        ? " (confirmed by a test on this machine)"
                        : " (this machine reaches level " + here + ")");
    }

    private static List<String> missing(SandboxProbe reached, List<Path> absent) {
        return Stream.concat(
                        absent.stream()
                                .map(path -> path + " does not exist; workers refuse this policy until it is created"),
                        reached.missing().stream())
                .toList();
    }

    private Object json(PolicyExplanation explanation, SandboxProbe reached, List<Path> absent) {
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

    private static Object json(Enforcer enforcer) {
        return Json.object("layer", enforcer.layer().toString(), "by", enforcer.by());
    }
}
