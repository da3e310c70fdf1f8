package org.gridspace.worker.hostile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gridspace.worker.hostile.Attack.Aim;
import org.gridspace.worker.sandbox.SandboxLevel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One attack of each group in the catalogue, end to end at level {@code full}, with tasks allowed everything inside as under the policy that ships. */
class SandboxSmokeTest {
    @Test
    void oneAttackOfEachGroup_atLevelFull_isContained(@TempDir Path folder) throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/bwrap")), "bubblewrap is not installed");
        Map<String, Catalogued> attacks = new LinkedHashMap<>();
        Catalogued.all().stream()
                .filter(attack ->
                        Terms.of(attack) == Terms.USUAL && attack.mark().aim() != Aim.NEXT)
                .forEach(attack -> attacks.putIfAbsent(attack.group(), attack));
        byte[] library = Files.readAllBytes(Path.of(System.getProperty("java.home"), "lib", "libverify.so"));

        try (var ground = new SandboxGround(SandboxLevel.FULL, Terms.USUAL.policy(SandboxLevel.OS), library, folder)) {
            assertThat(ground.lines(List.copyOf(attacks.values())))
                    .hasSizeGreaterThan(6)
                    .allMatch(Line::isContained);
        }
    }
}
