package org.gridspace.server.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Set;
import org.gridspace.access.AccessRules;
import org.gridspace.access.ResourceLimit;
import org.gridspace.access.Right;
import org.gridspace.keys.Member;
import org.gridspace.keys.Role;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AccessRulesTest {
    private static final Member ADA = new Member("lab", "ada", Set.of(Role.USER, Role.WORKER), "ada");

    @Test
    void of_severalLines_addsThemUpWhereTheyHold() {
        AccessRules rules = AccessRules.parse("""
                # people
                Ada\tREAD, write  render scratch-*\r
                role worker take *   # all of them
                role host everything *
                """);
        assertThat(rules.of(ADA, "render")).containsExactly(Right.READ, Right.WRITE, Right.TAKE);
        assertThat(rules.of(ADA, "scratch-1")).containsExactly(Right.READ, Right.WRITE, Right.TAKE);
        assertThat(rules.of(ADA, "renderer")).containsExactly(Right.TAKE);
        assertThat(rules.of(new Member("lab", "worker", Set.of(Role.USER), "x"), "render"))
                .isEmpty();
    }

    @Test
    void of_anAdministratorWhomNoLineNames_mayStillAdminister() {
        var admin = new Member("lab", "admin", Set.of(Role.ADMIN), "admin");
        assertThat(AccessRules.parse("ada read *").of(admin, "render")).containsExactly(Right.ADMINISTER);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "ada raed * | line 1: 'raed' is not a right",
                "ada read wirte * | 'wirte' is not a right",
                "ada read wirte take render | 'wirte' is not a right",
                "ada read | the rule for ada names no space",
                "role boss read * | 'boss' is not a role",
                "ada read entires=5 * | 'entires=5' is not a limit",
                "ada read entries=-5 * | '-5' is not a valid value for entries",
                "ada read entries = 5 * | limits must come before the space names",
                "ada read render entries=5 | limits must come before the space names",
                "ada read rate=0 * | use a value of at least 1",
                "ada read rate=1 rate=2 * | 'rate' is given twice",
                "in all read * | 'in all' can only set limits",
                "ada entries=5 * | no line of the access rules grants a right",
                "\"# nothing\" | no line of the access rules grants a right"
            })
    void parse_aMistake_namesIt(String text, String message) {
        assertThatThrownBy(() -> AccessRules.parse(text)).hasMessageContaining(message);
    }

    @Test
    void most_severalLines_isTheMembersOwnElseTheMostGenerousOfItsRoles() {
        AccessRules rules = AccessRules.parse("""
                role user   read entries=10k bytes=64MB rate=5 *
                role worker entries=20 bytes=1g blocked=none *
                ada         Entries=7 render
                In All      entries=2m render
                """);
        assertThat(rules.limitFor(ResourceLimit.ENTRIES, ADA, "render")).isEqualTo(7);
        assertThat(rules.limitFor(ResourceLimit.ENTRIES, ADA, "other")).isEqualTo(10_000);
        assertThat(rules.limitFor(ResourceLimit.BYTES, ADA, "render")).isEqualTo(1 << 30);
        assertThat(rules.limitFor(ResourceLimit.BLOCKED, ADA, "render")).isEqualTo(ResourceLimit.NONE);
        assertThat(rules.limitFor(ResourceLimit.REGISTRATIONS, ADA, "render")).isEqualTo(25_000);
        assertThat(rules.totalLimit(ResourceLimit.ENTRIES, "render")).isEqualTo(2_000_000);
        assertThat(rules.totalLimit(ResourceLimit.ENTRIES, "other")).isEqualTo(ResourceLimit.NONE);
    }

    @Test
    void doubts_ofLikelyMistakes_nameThem() {
        assertThat(AccessRules.DEFAULT.warnings("render")).isEmpty();
        assertThat(AccessRules.parse("user read rendr").warnings("render"))
                .satisfiesExactly(
                        first -> assertThat(first).contains("'role user'"),
                        second -> assertThat(second).contains("no line grants a right in render"));
    }

    @Test
    void bound_oneNameOfTwoMembers_isTwoSessions() {
        var attach = new Request.AttachSession(1, 2, 3, 0);
        var eve = new Member("lab", "eve", Set.of(Role.USER), "ada");
        assertThat(MemberSessionIds.bound(ADA, attach))
                .isEqualTo(MemberSessionIds.bound(ADA, attach))
                .isNotEqualTo(MemberSessionIds.bound(eve, attach));
    }

    @ParameterizedTest
    @CsvSource({
        "512mb, 536870912",
        "2GB, 2147483648",
        "1.5g, 1610612736",
        "2TB, 2199023255552",
        "100b, 100",
        "999999999999999g, 1152921504606846976",
        "99999999999999999999, 1152921504606846976"
    })
    void parse_size_isReadInAnyUnitAndStoredAsWritten(String written, long bytes) {
        AccessRules rules = AccessRules.parse("ada read bytes=" + written + " * # not bytes=2.5g");

        assertThat(rules.text()).isEqualTo("ada read bytes=" + written + " * # not bytes=2.5g\n");
        assertThat(rules.limitFor(ResourceLimit.BYTES, ADA, "render")).isEqualTo(bytes);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "bytes=2 GB",
                "bytes=2 GB *",
                "bytes=2 gib render",
                "bytes=2\u00a0GB render",
                "bytes=2\tg, render",
                "bytes=1.5 GB render",
                "bytes=2 gigabytes render",
                "bytes=500 bytes render",
                "bytes=1,5g render",
                "bytes=1,5 GB render",
                "bytes=2 GB entries=5 render",
                "entries=2 m render",
                "entries=2 million render",
                "entries=10,000 render",
                "entries=10 000 render",
                "connections=1 k render",
                "rate=5k /s render",
                "rate=100 req/s render",
                "rate=100 per second render"
            })
    void parseNew_limitThatIsSplit_isRefusedWithItsLine(String limit) {
        assertThatThrownBy(() -> AccessRules.parseNew("# first\nada read " + limit))
                .hasMessageStartingWith("line 2: ")
                .hasMessageContaining("without spaces or commas");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "bytes=2GB render",
                "bytes=2g m",
                "bytes=2 GB*",
                "bytes=2 render GB",
                "entries=5,rate=6,main",
                "entries=5 2024",
                "entries=5 3d games",
                "entries=5 * # not bytes=2 GB"
            })
    void parseNew_spaceNameThatIsNoUnit_isAccepted(String limit) {
        String text = "ada read " + limit + "\n";
        assertThat(AccessRules.parseNew(text).text()).isEqualTo(text);
    }

    @Test
    void parse_storedLimitThatIsSplit_keepsItsMeaningWithAWarning() {
        assertThat(AccessRules.parse("ada read bytes=2 GB").limitFor(ResourceLimit.BYTES, ADA, "GB"))
                .isEqualTo(2);
        assertThat(AccessRules.splitLimits("ada read bytes=2 GB"))
                .singleElement()
                .asString()
                .contains("line 1", "'bytes=2' in a space named 'GB'");
        assertThatThrownBy(() -> AccessRules.parse("ada read bytes=2 GB *"))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
