package org.gridspace.policy;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The grants and the errors that were found while parsing a policy file. Immutable, except that later stages can add
 * problems.
 *
 * @param problems the problems found so far
 * @param grants the grants that could be parsed
 */
record PolicyParseResult(ProblemCollector problems, List<ParsedGrant> grants) {
    /** One parsed {@code grant} block. */
    record ParsedGrant(
            @Nullable QuotedString codeBase,
            PolicyFilePosition at,
            List<ParsedPermission> permissions,
            boolean isForOwner) {
        Grant grant() throws PolicyProblem {
            return new Grant(
                    codeBase == null ? null : codeBase.known(),
                    at,
                    permissions.stream().map(ParsedPermission::entry).toList(),
                    isForOwner);
        }
    }

    /** Creates a result from a file that was parsed without problems. */
    static PolicyParseResult of(PolicyFile file) {
        return new PolicyParseResult(
                new ProblemCollector(file.name()),
                file.grants().stream()
                        .map(grant -> new ParsedGrant(
                                grant.codeBase() == null
                                        ? null
                                        : new QuotedString(grant.codeBase(), grant.at(), List.of()),
                                grant.at(),
                                grant.permissions().stream()
                                        .map(ParsedPermission::of)
                                        .toList(),
                                grant.isForOwner()))
                        .toList());
    }

    /** Returns the policy file, or throws if it has any problems. */
    PolicyFile file() throws PolicyProblem {
        for (ParsedGrant grant : grants) {
            note(grant.codeBase());
            for (ParsedPermission permission : grant.permissions()) {
                note(permission.target());
                note(permission.actions());
            }
        }
        problems.throwIfAny();
        var read = new java.util.ArrayList<Grant>();
        for (ParsedGrant grant : grants) {
            read.add(grant.grant());
        }
        return new PolicyFile(problems.file(), read);
    }

    private void note(@Nullable QuotedString text) {
        if (text != null) {
            text.unknown().forEach(problems::note);
        }
    }
}
