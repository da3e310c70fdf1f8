package org.gridspace.cli.doctor;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.gridspace.admin.finding.Finding;
import org.gridspace.admin.space.CrowdedHeap;
import org.gridspace.client.SpaceAddress;
import org.gridspace.client.SpaceClient;
import org.gridspace.common.DaemonThreads;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;
import org.gridspace.keys.Identity;

/** Finds the spaces that refuse writes, or soon will. It skips those that do not answer or may not be read. Stateless. */
final class FullSpaceCheck {
    private static final String NAME = "space";
    private static final int MAX_SPACES = 64;

    private FullSpaceCheck() {}

    static List<Finding> of(List<SpaceAddress> spaces, Identity identity, Duration timeout) {
        List<CompletableFuture<Optional<Finding>>> checks = spaces.stream()
                .limit(MAX_SPACES)
                .map(space -> CompletableFuture.supplyAsync(
                                () -> check(space, identity), action -> DaemonThreads.start("gridspace-doctor", action))
                        .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                        .exceptionally(unanswered -> Optional.empty()))
                .toList();
        return checks.stream().flatMap(check -> check.join().stream()).toList();
    }

    private static Optional<Finding> check(SpaceAddress space, Identity identity) {
        try (SpaceClient client = SpaceClient.connect(space, identity)) {
            Answer.Figures figures = client.queries()
                    .look(new Question.Figures(), Answer.Figures.class)
                    .join();
            return CrowdedHeap.shortageOf(figures)
                    .map(
                            memory -> Finding.of(
                                    NAME,
                                    memory.isFull() ? Finding.BAD : Finding.WARN,
                                    "the space " + space.name() + " " + memory,
                                    "",
                                    "take or remove entries, or restart its hosts with a larger heap (the node setting heap, or -Xmx)"));
        } catch (IOException e) {
            throw new CompletionException(e);
        }
    }
}
