package org.gridspace.console.each;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShellWordsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '#', quoteCharacter = '~', textBlock = """
            echo "rate: $(cat rate.txt)"              # rate.txt
            echo "`cat rate.txt`"                     # rate.txt
            sh -c 'wc <rate.txt; ls'                  # rate.txt
            sh -c "sh -c 'cat my\\ rate.txt'"         # my rate.txt
            echo "$(cat "my rate.txt")"               # my rate.txt
            python3 -c "print(open(\\"r.txt\\"))"     # r.txt
            cat {a,b}.in                              # b.in
            cat {a,{b,c}}/{x,y}.in                    # c/y.in
            cat part{08..11}.in                       # part09.in
            cat part{1..12}.in                        # part9.in
            cat {a..c}.in                             # b.in
            cat ${NOT_SET_HERE:-b.in}                 # b.in
            cat "${NOT_SET_HERE=d}/${NOR_THIS}b.in"   # d/b.in
            cat ${NOT_SET_HERE:-${NOR_THIS:-b.in}}    # b.in
            tool --in=a.csv,b.csv                     # a.csv
            curl -d @body.json                        # body.json
            """)
    void of_fileNamedIndirectly_isFound(String line, String file) {
        assertThat(ShellWords.of(line)).contains(file);
    }

    @Test
    void of_bracesWithCountlessReadings_findsTheOtherWords() {
        assertThat(ShellWords.of("echo {1..999999999} " + "{a,b}".repeat(40) + " <in.txt"))
                .contains("in.txt")
                .hasSizeLessThan(100_000);
    }

    @Test
    void namesIn_withoutAPlainDollarSign_findsTheVariables() {
        assertThat(ShellWords.namesIn("echo $((N*2)) ${#L} ${!R}; awk 'BEGIN {print ENVIRON[\"A\"]}'"))
                .contains("N", "L", "R", "A");
    }

    @Test
    void of_keywords_countOnlyWhereTheyAreArguments() {
        assertThat(ShellWords.of("for x in a; do case $x in *) :;; esac; done <list"))
                .contains("a", "list")
                .doesNotContain("in", "done");
        assertThat(ShellWords.of("for x in in; do ls done; done")).contains("in", "done");
    }

    @Test
    void of_argumentThatLooksLikeAVariable_isNoFolder() {
        assertThat(ShellWords.of("touch out/'$HOME'.up")).doesNotContain(System.getenv("HOME"));
    }
}
