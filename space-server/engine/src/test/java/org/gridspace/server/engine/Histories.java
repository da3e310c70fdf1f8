package org.gridspace.server.engine;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Filter;
import org.gridspace.insight.Question;
import org.gridspace.insight.Story;
import org.gridspace.server.engine.command.InspectionMetadata;
import org.gridspace.server.engine.command.InspectionTask;

/** Asks an engine for histories, on behalf of a host that knows nothing about its clients. */
final class Histories implements InspectionMetadata {
    private Histories() {}

    static InspectionTask start(SpaceEngine engine, Filter filter, long last, boolean showsRemoved) {
        return engine.inspect(new Question.History(filter, 0, last, showsRemoved), new Histories());
    }

    static Answer.History finish(InspectionTask task) {
        Answer answer = null;
        while (answer == null) {
            answer = task.advance(1000);
        }
        return (Answer.History) answer;
    }

    /** Returns the stories of all pages, oldest entry first. */
    static List<Story> all(SpaceEngine engine, Filter filter, boolean showsRemoved) {
        var all = new ArrayList<Story>();
        Answer.History page;
        do {
            long last = all.isEmpty() ? Long.MAX_VALUE : all.get(0).entry() - 1;
            page = finish(start(engine, filter, last, showsRemoved));
            page.stories().forEach(story -> all.add(0, story));
        } while (page.hasOlder());
        return all;
    }

    @Override
    public long nowMillis() {
        return 0;
    }

    @Override
    public long sinceMillis() {
        return 0;
    }

    @Override
    public long entryWritten(long entry) {
        return 0;
    }

    @Override
    public long waitBegan(long order) {
        return 0;
    }

    @Override
    public long transactionBegan(long transaction) {
        return 0;
    }

    @Override
    public long lastSessionOf(long transaction) {
        return 0;
    }

    @Override
    public long disconnectedSinceMillis(long session) {
        return 0;
    }

    @Override
    public String nameOf(long session) {
        return "";
    }

    @Override
    public String addressOf(long session) {
        return "";
    }

    @Override
    public Capacity capacity() {
        return new Capacity(0, 0, 0, 0);
    }
}
