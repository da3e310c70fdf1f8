package org.gridspace.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A documentation page, with links and anchors resolved as on GitHub. Immutable. */
public record MarkdownPage(Path file, String text) {
    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^```.*?^```$");
    private static final Pattern HEADING = Pattern.compile("(?m)^#{1,6} (.+)$");
    private static final Pattern LINK = Pattern.compile("\\]\\(([^)\\s]+)\\)");

    public static MarkdownPage of(Path file) {
        try {
            return new MarkdownPage(
                    file.normalize(), CODE_BLOCK.matcher(Files.readString(file)).replaceAll(""));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the targets of the page's links, except for external links. */
    public Stream<String> links() {
        return LINK.matcher(text).results().map(link -> link.group(1)).filter(link -> !link.contains("://"));
    }

    /** Returns the file that a link refers to. */
    Path target(String link) {
        String path = URI.create(link).getPath();
        return path.isEmpty() ? file : file.resolveSibling(path).normalize();
    }

    /** Returns whether the link's file exists and, if the link has an anchor, contains that heading. */
    public boolean leadsSomewhere(String link) {
        String anchor = URI.create(link).getFragment();
        return Files.exists(target(link))
                && (anchor == null || MarkdownPage.of(target(link)).anchors().contains(anchor));
    }

    private Set<String> anchors() {
        Set<String> anchors = new HashSet<>();
        Map<String, Integer> seen = new HashMap<>();
        HEADING.matcher(text).results().map(MarkdownPage::anchor).forEach(name -> {
            int before = seen.merge(name, 1, Integer::sum) - 1;
            anchors.add(before == 0 ? name : name + "-" + before);
        });
        return anchors;
    }

    private static String anchor(MatchResult heading) {
        return heading.group(1)
                .replaceAll("\\]\\([^)]*\\)", "")
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N}_ -]", "")
                .strip()
                .replace(' ', '-');
    }
}
