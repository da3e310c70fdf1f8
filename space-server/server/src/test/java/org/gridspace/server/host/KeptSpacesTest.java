package org.gridspace.server.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.gridspace.server.engine.command.FeatureLevel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeptSpacesTest {
    @TempDir
    private Path directory;

    private KeptSpaces.OwnSpace own() throws Exception {
        return KeptSpaces.in(directory).own("render", id -> false, true, (id, name) -> false);
    }

    @Test
    void risen_isNewsOnce_andTheSpaceKeepsItsName() throws Exception {
        KeptSpaces.OwnSpace own = own();
        KeptSpaces kept = KeptSpaces.in(directory);
        assertThat(kept.recordLevel(own.id(), 2)).isTrue();
        assertThat(kept.recordLevel(own.id(), 2)).isFalse();
        assertThat(KeptSpaces.in(directory).recordLevel(own.id(), 2)).isFalse();
        assertThat(own()).isEqualTo(own);
        assertThatThrownBy(() -> KeptSpaces.in(directory).own("other", id -> false, false, (id, name) -> false))
                .hasMessageContaining("the directory stores the space render, not other");
    }

    @Test
    void participants_areFoundByTheNextProcess_untilTheSpaceGoes() throws Exception {
        UUID id = UUID.randomUUID();
        KeptSpaces kept = KeptSpaces.in(directory);
        assertThat(kept.participants(id).load()).isNull();
        kept.addGuest(id, "guest");
        kept.participants(id).save("4711 secret");
        assertThat(KeptSpaces.in(directory).participants(id).load()).isEqualTo("4711 secret");
        kept.removeGuest(id);
        assertThat(KeptSpaces.in(directory).participants(id).load()).isNull();
    }

    @Test
    void own_inADirectoryOfALaterRelease_isRefused() throws Exception {
        UUID id = own().id();
        KeptSpaces.in(directory).recordLevel(id, FeatureLevel.NEWEST + 1);
        String before = Files.readString(directory.resolve("spaces"));
        assertThatThrownBy(this::own)
                .hasMessageContaining(
                        "space %s in this directory requires feature level %d,"
                                + " but this release of Gridspace supports levels 1 to %d",
                        id, FeatureLevel.NEWEST + 1, FeatureLevel.NEWEST)
                .hasMessageEndingWith("use a newer release");
        assertThat(directory.resolve("spaces")).hasContent(before);
    }

    /**
     * The first release checks only the name of the host's own space, and prints that name if it is started with a
     * different one.
     */
    @Test
    void firstRelease_inADirectoryWhoseSpaceHasRisen_isToldWhatItNeeds() throws Exception {
        UUID id = own().id();
        KeptSpaces.in(directory).recordLevel(id, 2);
        assertThat(directory.resolve("spaces"))
                .content()
                .contains("own.name=render, which needs a newer release of Gridspace");
    }
}
