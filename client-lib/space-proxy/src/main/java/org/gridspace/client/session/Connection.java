package org.gridspace.client.session;

import java.io.IOException;
import java.util.List;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.gridspace.wire.WireFormatException;
import org.gridspace.wire.WireLimits;

/**
 * A two-way connection to a space, over which a session sends requests and receives replies. Any thread may call
 * {@link #add}, {@link #flush}, {@link #wakeUp} and {@link #close}. Only one thread at a time may read; {@link ReplyReader}
 * selects it. An interrupt ends a wait but never closes the connection.
 */
interface Connection {
    /** Returns the newest protocol version that the host supports, or 0 if it is too old to tell. */
    default int hostVersion() {
        return WireLimits.VERSION;
    }

    /** Buffers a request for sending. */
    void add(Request request);

    /**
     * Sends the buffered requests, unless the reading thread will send them before it waits. A failure closes the
     * connection, which the reading thread then detects.
     */
    void flush();

    /**
     * Sends the buffered requests, batching them if the connection is busy. They are sent immediately if nothing was
     * sent just before, or if a reply has arrived since. Otherwise the reading thread sends them together with any
     * requests that are added in the meantime.
     */
    void flushSoon();

    /**
     * Sends the buffered requests and waits until I/O is possible, {@link #wakeUp} is called, the thread is
     * interrupted, or the timeout elapses. From the return of this method until its next call or a call of
     * {@link #stopReading}, other threads leave the sending to the calling thread.
     */
    void awaitInput(long nanos) throws IOException;

    /** Sends the buffered requests and makes other threads responsible for sending again. */
    void stopReading();

    /** Makes {@link #awaitInput} return. */
    void wakeUp();

    /** Reads the available input and writes pending output, without blocking. */
    void receive() throws IOException;

    /** Returns the replies from all complete frames that have been received. */
    List<Reply> replies() throws WireFormatException;

    /** Returns the time at which data was last received from the space. */
    long lastReceivedNanos();

    /** Returns the time at which a request was last buffered for sending. */
    long lastSentNanos();

    /** Closes the connection. The reading thread detects this and calls {@link #dispose}. */
    void close();

    /** Releases all resources. Called by the reading thread when it has finished. */
    void dispose();
}
