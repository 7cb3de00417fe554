package dev.rollcall.dns;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Header;
import org.xbill.DNS.Message;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.Section;

/**
 * A response under construction, with a size limit. If it is too long, the records that were added
 * last are left out. Not thread-safe.
 */
final class Response {
  /** The minimum size of a record: a compressed name and the fixed fields. */
  private static final int RECORD_BYTES_MIN = 12;

  /** The size of the EDNS queries that the server accepts. */
  private static final int QUERY_BYTES_MAX = 1_232;

  private final Message query;
  private final int bytesMax;
  private final boolean isTcp;
  private final List<Answer> answers = new ArrayList<>();
  private final List<Record> authority = new ArrayList<>();
  private final List<Record> additional = new ArrayList<>();
  private final BitSet flags = new BitSet();
  private int code = Rcode.NOERROR;

  /** A lower bound for the size of the answers. */
  private int answerBytesMin;

  private record Answer(Record record, Rank rank) {}

  Response(Message query, int bytesMax, boolean isTcp) {
    this.query = query;
    this.bytesMax = bytesMax;
    this.isTcp = isTcp;
  }

  Record question() {
    return query.getQuestion();
  }

  void setCode(int other) {
    code = other;
  }

  /** Sets one of the {@link Flags}. */
  void setFlag(int flag) {
    flags.set(flag);
  }

  /** Adds a record to the answer section, which is sorted by rank after truncation. */
  void addAnswer(Record record, Rank rank) {
    answers.add(new Answer(record, rank));
    answerBytesMin +=
        RECORD_BYTES_MIN + (record instanceof SRVRecord srv ? srv.getTarget().length() : 0);
  }

  void addAnswer(Record record) {
    addAnswer(record, Rank.NONE);
  }

  void addAuthority(Record record) {
    authority.add(record);
  }

  void addAdditional(Record record) {
    additional.add(record);
  }

  boolean hasAnswers() {
    return !answers.isEmpty();
  }

  /** Returns whether the answers are too long already, so that further ones would be left out. */
  boolean isFull() {
    return answerBytesMin > bytesMax;
  }

  /**
   * Encodes the response within its size limit. Removes additional records first, then answers. A
   * truncated UDP response has the flag TC, so that resolvers repeat the query over TCP; other
   * clients get at least some instances.
   */
  byte[] encode() {
    byte[] whole = encode(answers.size(), additional.size());
    if (whole.length <= bytesMax) {
      return whole;
    }
    flags.set(Flags.TC, !isTcp);
    int kept = answers.size();
    byte[] encoded = encode(kept, 0);
    if (encoded.length <= bytesMax) {
      int room = bytesMax - encoded.length;
      byte[] withAdditional =
          encode(kept, additional.size() * room / (whole.length - encoded.length));
      return withAdditional.length <= bytesMax ? withAdditional : encoded;
    }
    while (encoded.length > bytesMax && kept > 0) {
      kept = Math.min(kept - 1, kept * bytesMax / encoded.length);
      encoded = encode(kept, 0);
    }
    return encoded;
  }

  private byte[] encode(int answerCount, int additionalCount) {
    var message = new Message(query.getHeader().getID());
    fill(message.getHeader());
    if (query.getSection(Section.QUESTION).size() == 1) {
      message.addRecord(question(), Section.QUESTION);
    }
    answers.subList(0, answerCount).stream()
        .sorted(Comparator.comparing(Answer::rank))
        .forEachOrdered(answer -> message.addRecord(answer.record(), Section.ANSWER));
    authority.forEach(record -> message.addRecord(record, Section.AUTHORITY));
    additional
        .subList(0, additionalCount)
        .forEach(record -> message.addRecord(record, Section.ADDITIONAL));
    OPTRecord options = options();
    if (options != null) {
      message.addRecord(options, Section.ADDITIONAL);
    }
    return message.toWire();
  }

  private void fill(Header header) {
    header.setOpcode(query.getHeader().getOpcode());
    header.setRcode(code & 0xf);
    header.setFlag(Flags.QR);
    if (query.getHeader().getFlag(Flags.RD)) {
      header.setFlag(Flags.RD);
    }
    flags.stream().forEach(header::setFlag);
  }

  /** Returns the EDNS record, which has the upper bits of the code; null without EDNS. */
  private @Nullable OPTRecord options() {
    return query.getOPT() == null ? null : new OPTRecord(QUERY_BYTES_MAX, code >> 4, 0);
  }
}
