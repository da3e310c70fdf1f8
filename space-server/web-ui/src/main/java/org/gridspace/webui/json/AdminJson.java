package org.gridspace.webui.json;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.ObjectMapper;
import org.gridspace.admin.finding.Finding;
import org.gridspace.admin.wait.WaitDiagnosis;

/** Creates the mapper that gives a {@link Finding} the field names of the HTTP API and of the commands. */
public final class AdminJson {
    private AdminJson() {}

    private interface FindingFields {
        @JsonProperty("says")
        String title();

        @JsonProperty("to")
        String page();

        @JsonProperty
        String more();
    }

    private interface DiagnosisFields {
        @JsonUnwrapped
        @SuppressWarnings("unused") // Jackson reads only the annotations
        Finding finding();
    }

    /** Returns a new mapper. */
    public static ObjectMapper mapper() {
        return new ObjectMapper()
                .addMixIn(Finding.class, FindingFields.class)
                .addMixIn(WaitDiagnosis.class, DiagnosisFields.class);
    }
}
