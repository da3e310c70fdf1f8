package org.gridspace.benchmarks.peer;

/** Identifies the systems that a benchmark compares, in the order of the report's columns. */
public enum PeerName {
    /** Gridspace. */
    GRIDSPACE("gridspace"),
    /** Gridspace with credentials and TLS. */
    TLS("with tls"),
    /** Gridspace without the history of entries. */
    NO_HISTORY("no history"),
    /** Gridspace with a consumer that never claims ahead. */
    NO_CLAIM_AHEAD("no claim-ahead"),
    /** Another release of Gridspace. */
    OTHER_RELEASE("other release"),
    /** Gridspace with a loop of transactions instead of a consumer. */
    TRANSACTIONS("transactions"),
    /** Gridspace without the entries whose cost is measured. */
    EMPTY_SPACE("empty space"),
    /** Gridspace while nobody drains its backlog. */
    NO_DRAIN("no drain"),
    /** Gridspace without the condition or the groups whose cost is measured. */
    PLAIN("plain"),
    /** Outrigger and Mahalo. */
    OUTRIGGER("outrigger"),
    /** Redis, if it is installed. */
    REDIS("redis"),
    /** Redis, with the confirmation of an item and the reservation of the next in one write. */
    REDIS_PIPELINED("redis pipelined"),
    /** Redis, with a client that encodes and decodes objects with Kryo. */
    REDIS_KRYO("redis with kryo"),
    /** The work queue beanstalkd, if it is installed. */
    BEANSTALKD("beanstalkd"),
    /** The same, with the confirmation of an item and the reservation of the next in one write. */
    BEANSTALKD_PIPELINED("beanstalkd pipelined"),
    /** NATS JetStream, if it is installed. */
    NATS("nats"),
    /** The same, with handlers that do not wait until their results are stored. */
    NATS_PIPELINED("nats pipelined"),
    /** A bare TCP connection that exchanges the same number of bytes. */
    TCP("raw tcp"),
    /** A JVM without a sandbox. */
    JVM("plain jvm"),
    /** Apache Ratis on its own, without a space. */
    RAFT("bare raft"),
    /** Gridspace with {@code Grid.local} instead of separate services. */
    LOCAL("local"),
    /** Gridspace without the folder through which processes of one machine pass large values. */
    REMOTE("remote"),
    /** Gridspace with a console whose job page is open. */
    WATCHED("watched"),
    /** A JDK thread pool. */
    THREADS("threads"),
    /** Hazelcast's executor service. */
    HAZELCAST("hazelcast"),
    /** Apache Ignite's compute grid. */
    IGNITE("ignite"),
    /** Dask, if it is installed. */
    DASK("dask"),
    /** Ray, if it is installed. */
    RAY("ray");

    private final String text;

    PeerName(String text) {
        this.text = text;
    }

    /** Returns the column heading. */
    public String text() {
        return text;
    }
}
