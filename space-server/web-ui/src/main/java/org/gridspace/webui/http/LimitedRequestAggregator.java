package org.gridspace.webui.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.TooLongHttpContentException;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Aggregates HTTP requests and limits their body size. An oversized request is passed on without its body and marked as
 * failed, so that its error response is sent in request order.
 */
final class LimitedRequestAggregator extends HttpObjectAggregator {
    static final int MAX_BODY_BYTES = 12 << 20;

    private final ToIntFunction<HttpMessage> maxBytes;

    /**
     * Creates an aggregator.
     *
     * @param maxBytes returns the maximum body size for a request, depending on its sender; a request with a reduced
     *     limit must declare its length instead of using chunked encoding
     */
    LimitedRequestAggregator(ToIntFunction<HttpMessage> maxBytes) {
        super(MAX_BODY_BYTES, true);
        this.maxBytes = maxBytes;
    }

    @Override
    protected boolean isContentLengthInvalid(HttpMessage start, int most) {
        int limit = maxBytes.applyAsInt(start);
        return limit < most && HttpUtil.isTransferEncodingChunked(start) || super.isContentLengthInvalid(start, limit);
    }

    @Override
    protected @Nullable Object newContinueResponse(HttpMessage start, int most, ChannelPipeline pipeline) {
        return maxBytes.applyAsInt(start) == most ? super.newContinueResponse(start, most, pipeline) : null;
    }

    @Override
    protected void handleOversizedMessage(ChannelHandlerContext context, HttpMessage oversized) throws Exception {
        if (oversized instanceof HttpRequest request) {
            var failed = new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, request.method(), request.uri());
            failed.setDecoderResult(
                    DecoderResult.failure(new TooLongHttpContentException("the request body is too large")));
            context.fireChannelRead(failed);
        } else {
            super.handleOversizedMessage(context, oversized);
        }
    }
}
