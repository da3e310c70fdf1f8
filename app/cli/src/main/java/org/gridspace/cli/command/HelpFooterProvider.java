package org.gridspace.cli.command;

/** Computes the footer of a command's help text at run time. */
public interface HelpFooterProvider {
    /** Returns the heading of the footer as a picocli format string. */
    String footerHeading();

    /** Returns the lines of the footer as picocli format strings. */
    String[] footer();
}
