package org.gridspace.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OwnerGrantTest {
    private static final String OWNER = "grant principal org.gridspace.policy.OwnerPrincipal \"self\" {";

    private static String limit(String name, String amount) {
        return "permission org.gridspace.policy.ResourcePermission \"" + name + "\", \"" + amount + "\";";
    }

    private static SandboxProfile compile(String text) throws PolicyProblem {
        return SandboxProfile.compile(PolicyFile.parse("p", text));
    }

    @Test
    void compile_ownersClauseFirst_onlyAddsAndOnlyForTheOwner() throws Exception {
        SandboxProfile plain = compile(OWNER + limit("memory", "2g") + limit("threads", "4")
                + "permission java.net.SocketPermission \"10.0.0.1:80\", \"connect\"; };" + "grant {"
                + limit("memory", "128m") + limit("threads", "64") + limit("result", "1m") + "};");
        SandboxProfile owners = plain.owner().profile();

        assertThat(plain.limit(Resource.MEMORY)).isEqualTo(128 << 20);
        assertThat(plain.hosts()).isEmpty();
        assertThat(owners.limit(Resource.MEMORY)).isEqualTo(2L << 30);
        assertThat(owners.limit(Resource.THREADS)).isEqualTo(64);
        assertThat(owners.limit(Resource.RESULT)).isEqualTo(1 << 20);
        assertThat(owners.hosts()).hasSize(1);
    }

    @Test
    void compile_withoutTheClause_treatsAllAlike() throws Exception {
        assertThat(compile("grant {};").owner()).isNull();
        assertThatThrownBy(() -> compile("grant {" + limit("memory", "share") + "};"))
                .hasMessageContaining("only to org.gridspace.policy.OwnerPrincipal");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "org.gridspace.policy.OwnerPrincipal \"ada\"",
                "org.gridspace.policy.OwnerPrincipal *",
                "org.gridspace.policy.OwnerPrincipal self",
                "\"self\""
            })
    void compile_anyOtherPrincipal_isRefused(String principal) {
        assertThatThrownBy(() -> compile("grant principal " + principal + " {};"))
                .hasMessageContaining("principal is refused");
    }
}
