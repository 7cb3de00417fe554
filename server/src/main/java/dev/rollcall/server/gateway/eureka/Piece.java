package dev.rollcall.server.gateway.eureka;

import java.util.List;

/** A part of a response that can be encoded in each format. */
@FunctionalInterface
interface Piece {
  /** Writes the piece, in the format of the list. */
  void writeTo(ListWriter out);

  /** Returns a piece of bytes that are already encoded. */
  static Piece of(byte[] bytes) {
    return out -> out.write(bytes);
  }

  /** Returns an app with some of its instances. */
  static Piece ofApp(String name, List<Piece> instances) {
    return out -> WireEncoder.app(out, name, instances.iterator());
  }
}
