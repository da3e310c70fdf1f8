package org.gridspace.wire;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.vocabulary.heap.HeapLimits;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapRound;
import org.gridspace.vocabulary.heap.HeapStretch;

/** Encodes and decodes replies to requests for shared objects. Stateless. */
final class HeapReplyCodec {
    private static final int MIN_NODE_BYTES = 9;
    private static final int TOLD = 0;
    private static final int WHOLE = 1;
    private static final int CHANGED = 2;
    private static final int GONE = 3;

    private HeapReplyCodec() {}

    static void write(HeapStretch stretch, WireWriter out) {
        HeapPartCodec.writeShape(stretch.kind(), stretch.type(), stretch.length(), out);
        out.number(stretch.next());
        HeapPartCodec.write(stretch.parts(), out);
    }

    static HeapStretch readStretch(WireReader in) throws WireFormatException {
        var parts = new HeapPartCodec(in);
        return new HeapStretch(
                parts.readKind(), parts.readType(), parts.readLength(), HeapCodec.readPosition(in), parts.read());
    }

    static void write(HeapNews news, WireWriter out) {
        out.number(news.token());
        out.flag(news.signalled());
        out.number(news.epoch());
        out.flag(news.all());
        out.number(news.nodes().size());
        news.nodes().forEach(node -> write(node, out));
        HeapCodec.writeMonitors(news.recalls(), out);
        HeapRound round = news.round();
        if (round != null) {
            out.number(round.asked());
            out.flag(round.isThorough());
            out.number(round.lastThorough());
        }
    }

    static HeapNews readNews(boolean hasRound, WireReader in) throws WireFormatException {
        return new HeapNews(
                in.number(),
                in.flag(),
                in.number(),
                in.flag(),
                readNodes(in),
                HeapCodec.readMonitors(in),
                hasRound ? new HeapRound(in.number(), in.flag(), in.number()) : null);
    }

    private static void write(HeapNews.Node node, WireWriter out) {
        if (node instanceof HeapNews.Told told) {
            out.u8(TOLD);
            out.u64(told.node());
            out.number(told.version());
            out.number(told.bytes());
        } else if (node instanceof HeapNews.Whole whole) {
            out.u8(WHOLE);
            out.u64(whole.node());
            out.number(whole.version());
            HeapPartCodec.writeShape(whole.kind(), whole.type(), whole.length(), out);
            HeapPartCodec.write(whole.parts(), out);
        } else if (node instanceof HeapNews.Changed changed) {
            out.u8(CHANGED);
            out.u64(changed.node());
            out.number(changed.version());
            out.number(changed.since());
            out.number(changed.length());
            HeapPartCodec.write(changed.parts(), out);
        } else {
            out.u8(GONE);
            out.u64(node.node());
        }
    }

    private static List<HeapNews.Node> readNodes(WireReader in) throws WireFormatException {
        int count = in.count(HeapLimits.ITEMS + HeapLimits.LISTED_NODES, MIN_NODE_BYTES, "nodes in a reply");
        var nodes = new ArrayList<HeapNews.Node>(count);
        var parts = new HeapPartCodec(in);
        for (int i = 0; i < count; i++) {
            int kind = in.u8();
            long node = in.u64();
            nodes.add(
                    switch (kind) {
                        case TOLD -> new HeapNews.Told(node, in.number(), in.number());
                        case WHOLE ->
                            new HeapNews.Whole(
                                    node,
                                    in.number(),
                                    parts.readKind(),
                                    parts.readType(),
                                    parts.readLength(),
                                    parts.read());
                        case CHANGED ->
                            new HeapNews.Changed(node, in.number(), in.number(), parts.readLength(), parts.read());
                        case GONE -> new HeapNews.Gone(node);
                        default ->
                            throw new WireFormatException(
                                    "malformed reply about shared objects: unknown kind of update " + kind);
                    });
        }
        return nodes;
    }
}
