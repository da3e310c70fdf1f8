package org.gridspace.wire;

/**
 * The message type codes, which are the first byte of each message. Requests use 0x01 to 0x7e, replies 0x81 to 0xbf,
 * and unsolicited server messages 0xc1 to 0xfe. Request and reply batches use 0x7f and 0xff. The values 0x00, 0x80 and
 * 0xc0 are never used.
 */
final class Opcode {
    static final int OPEN_SESSION = 0x01;
    static final int ATTACH_SESSION = 0x02;
    static final int CLOSE_SESSION = 0x03;
    static final int RENEW_SESSION = 0x04;
    static final int ACKNOWLEDGE = 0x05;
    static final int OPEN_SCOPE = 0x06;
    static final int ABANDON_SESSION = 0x07;
    static final int DEFINE_TYPE = 0x10;
    static final int DESCRIBE_TYPE = 0x11;
    static final int TAKE_CENSUS = 0x12;
    static final int INTRODUCE = 0x13;
    static final int ASK = 0x14;
    static final int CUT_SHORT = 0x15;
    static final int ACCESS = 0x16;
    static final int WRITE = 0x20;
    static final int MATCH = 0x21;
    static final int WITHDRAW = 0x22;
    static final int RENEW_LEASE = 0x23;
    static final int CANCEL_LEASE = 0x24;
    static final int WRITE_BATCH = 0x25;
    static final int TAKE_BATCH = 0x26;
    static final int OPEN_CONTENTS = 0x27;
    static final int READ_CONTENTS = 0x28;
    static final int CLAIM = 0x29;
    static final int RELEASE = 0x2a;
    static final int WRITE_AFTER = 0x2b;
    static final int LIST_DEAD = 0x2c;
    static final int REVIVE = 0x2d;
    static final int REPLACE = 0x2e;
    static final int WRITE_IF = 0x70;
    static final int REMOVE = 0x71;
    static final int COUNT = 0x72;
    static final int GROUPED_CLAIM = 0x73;
    static final int THROTTLE = 0x74;
    static final int WRITE_AT = 0x75;
    static final int GROUPED_CLAIM_WITH_LIMIT = 0x76;
    static final int END_DELAY = 0x77;
    static final int GIVE_BACK = 0x78;
    static final int BEGIN = 0x30;
    static final int COMMIT = 0x32;
    static final int ABORT = 0x33;
    static final int ENLIST = 0x34;
    static final int JOIN = 0x35;
    static final int GET_STATE = 0x36;
    static final int SETTLE = 0x37;
    static final int RENEW_TRANSACTIONS = 0x38;
    static final int REGISTER = 0x40;
    static final int ACKNOWLEDGE_EVENTS = 0x41;
    static final int DELIVER_DIRECTLY = 0x42;
    static final int INHERIT_REGISTRATIONS = 0x43;
    static final int ACQUIRE_LOCK = 0x50;
    static final int RELEASE_LOCK = 0x51;
    static final int AWAIT_SIGNAL = 0x52;
    static final int SIGNAL = 0x53;
    static final int GUARDED = 0x54;
    static final int SYNC = 0x55;
    static final int READ_HEAP = 0x56;
    static final int FIND_HEAP = 0x57;
    static final int HOLDER_SYNC = 0x58;
    static final int RENEW_HEAP = 0x59;
    static final int FIND_CHUNKS = 0x60;
    static final int PUT_CHUNK = 0x61;
    static final int GET_CHUNK = 0x62;
    static final int DROP_CHUNKS = 0x63;
    static final int OPEN_INPUT = 0x64;
    static final int GET_ANY_CHUNK = 0x65;
    static final int REQUEST_BATCH = 0x7f;

    static final int DONE = 0x81;
    static final int REFUSED = 0x82;
    static final int SESSION_OPENED = 0x83;
    static final int TYPE_DEFINED = 0x90;
    static final int TYPE_IS = 0x91;
    static final int CENSUS = 0x92;
    static final int TOLD = 0x93;
    static final int ACCESS_IS = 0x94;
    static final int SYNCED = 0x98;
    static final int HEAP_READ = 0x99;
    static final int HEAP_IS = 0x9a;
    static final int ROUND_SYNCED = 0x9b;
    static final int WRITTEN = 0xa0;
    static final int FOUND = 0xa1;
    static final int NOTHING_FOUND = 0xa2;
    static final int WITHDRAWN = 0xa3;
    static final int GRANTED = 0xa4;
    static final int WRITTEN_BATCH = 0xa5;
    static final int FOUND_BATCH = 0xa6;
    static final int CONTENTS_PAGE = 0xa7;
    static final int ATTEMPTED = 0xa8;
    static final int COUNTED = 0xa9;
    static final int BEGUN = 0xb0;
    static final int COMMITTED = 0xb1;
    static final int ENLISTED = 0xb2;
    static final int STATE_IS = 0xb3;
    static final int SETTLED = 0xb4;
    static final int REGISTERED = 0xb8;
    static final int INHERITED = 0xb9;
    static final int LOCK_GRANTED = 0xbc;
    static final int CHUNKS_MISSING = 0xbd;
    static final int CHUNK_IS = 0xbe;
    static final int INPUT_IS = 0xbf;
    static final int FAREWELL = 0xc1;
    static final int EVENT = 0xc2;
    static final int PLACES = 0xc3;
    static final int VERSION = 0xc4;
    static final int REPLY_BATCH = 0xff;

    private Opcode() {}
}
