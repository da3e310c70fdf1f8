package org.gridspace.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SpaceCommandTest {
    @Test
    void folderName_ofAnyNames_isAPlainFileNameOfItsOwn() {
        assertThat(Stream.of("shop", "Shop", "..", ".", "../keys", "a/b", "a_b", "\u00e4", "\u00f6", "x".repeat(255))
                        .map(name -> SpaceCommand.folderName(name).toLowerCase(Locale.ROOT)))
                .startsWith("shop")
                .doesNotHaveDuplicates()
                .allMatch(name -> name.matches("\\w[\\w.+-]{0,99}"));
    }
}
