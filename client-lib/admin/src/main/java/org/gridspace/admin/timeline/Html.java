package org.gridspace.admin.timeline;

import java.util.Locale;

/** Builds an HTML page from constant templates, whose arguments are always escaped. Not thread-safe. */
final class Html {
    private final StringBuilder page = new StringBuilder();

    /** Appends a template, and replaces each {@code {}} in it with the next argument as text. */
    Html add(String template, Object... arguments) {
        int from = 0;
        for (Object argument : arguments) {
            int at = template.indexOf("{}", from);
            page.append(template, from, at);
            escape(
                    argument instanceof Double number
                            ? String.format(Locale.ROOT, "%.1f", number)
                            : argument.toString());
            from = at + 2;
        }
        page.append(template, from, template.length());
        return this;
    }

    private void escape(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if ("<>&\"'".indexOf(c) >= 0) {
                page.append("&#").append((int) c).append(';');
            } else {
                page.append(c);
            }
        }
    }

    @Override
    public String toString() {
        return page.toString();
    }
}
