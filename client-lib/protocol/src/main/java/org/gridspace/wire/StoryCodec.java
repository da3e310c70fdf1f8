package org.gridspace.wire;

import org.gridspace.insight.Answer;
import org.gridspace.insight.Story;
import org.gridspace.vocabulary.RequestLimits;

/** Encodes and decodes the histories of entries. Stateless. */
final class StoryCodec {
    private static final Story.Kind[] KINDS = Story.Kind.values();

    private StoryCodec() {}

    static void write(Answer.History history, WireWriter out) {
        InspectionCodec.list(history.stories(), StoryCodec::writeStory, out);
        out.flag(history.hasOlder());
        out.number(history.sinceMillis());
        out.number(history.nowMillis());
        out.flag(history.showsRemoved());
    }

    static Answer.History read(WireReader in) throws WireFormatException {
        return new Answer.History(
                InspectionCodec.list(in, StoryCodec::readStory), in.flag(), in.number(), in.number(), in.flag());
    }

    private static void writeStory(Story story, WireWriter out) {
        out.number(story.entry());
        out.number(story.type());
        out.flag(story.isGone());
        InspectionCodec.list(story.cells(), InspectionCodec::cell, out);
        InspectionCodec.list(story.events(), StoryCodec::writeEvent, out);
        out.number(story.omitted());
    }

    private static Story readStory(WireReader in) throws WireFormatException {
        return new Story(
                in.number(),
                InspectionCodec.count(in),
                in.flag(),
                InspectionCodec.list(in, InspectionCodec::cell),
                InspectionCodec.list(in, StoryCodec::readEvent),
                InspectionCodec.count(in));
    }

    private static void writeEvent(Story.Event event, WireWriter out) {
        out.number(event.kind().ordinal());
        out.number(event.times());
        out.number(event.firstMillis());
        out.number(event.lastMillis());
        out.number(event.client());
        out.string(event.name());
        out.number(event.transaction());
        out.number(event.delayMillis());
        out.string(event.reason());
        InspectionCodec.list(
                event.links(),
                (link, to) -> {
                    to.number(link.entry());
                    to.number(link.type());
                },
                out);
        out.number(event.linkCount());
    }

    private static Story.Event readEvent(WireReader in) throws WireFormatException {
        return new Story.Event(
                KINDS[in.number(KINDS.length - 1, "kind of event")],
                InspectionCodec.count(in),
                in.number(),
                in.number(),
                in.number(),
                in.string(WireLimits.CLIENT_NAME, "client name"),
                in.number(),
                in.number(),
                in.string(RequestLimits.REASON_CHARS, "reason"),
                InspectionCodec.list(in, from -> new Story.Link(from.number(), InspectionCodec.count(from))),
                InspectionCodec.count(in));
    }
}
