package dev.rollcall.server.gateway.xds;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import io.envoyproxy.envoy.service.discovery.v3.DeltaDiscoveryResponse;
import io.envoyproxy.envoy.service.discovery.v3.DiscoveryResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/**
 * An encoded resource.
 *
 * @param sotwPrefix the bytes before the content in a state-of-the-world response
 * @param deltaPrefix the bytes before the content in a delta response
 * @param clusters the clusters that it leads to, if it has routes for Envoy
 */
record Resource(
    ByteString sotwPrefix, ByteString deltaPrefix, Content content, List<String> clusters) {
  /** The resource for a name that does not exist, or that the client may not see. */
  static final Resource NONE =
      new Resource(ByteString.EMPTY, ByteString.EMPTY, Content.NONE, List.of());

  /**
   * Creates a resource.
   *
   * @param version the version of the data from which the resource is created
   * @param beginning the fields of its message that are not part of the shared content
   */
  static Resource of(
      ResourceType type,
      ResourceName name,
      Version version,
      ByteString beginning,
      Content content) {
    ByteString any =
        Any.newBuilder()
            .setTypeUrl(type.url)
            .build()
            .toByteString()
            .concat(field(Any.VALUE_FIELD_NUMBER, beginning.size() + content.bytes().size()))
            .concat(beginning);
    int bytes = any.size() + content.bytes().size();
    ByteString resource =
        io.envoyproxy.envoy.service.discovery.v3.Resource.newBuilder()
            .setName(name.text())
            .setVersion(version.with(content.digest()).toString())
            .build()
            .toByteString()
            .concat(
                field(
                    io.envoyproxy.envoy.service.discovery.v3.Resource.RESOURCE_FIELD_NUMBER,
                    bytes));
    return new Resource(
        field(DiscoveryResponse.RESOURCES_FIELD_NUMBER, bytes).concat(any),
        field(DeltaDiscoveryResponse.RESOURCES_FIELD_NUMBER, resource.size() + bytes)
            .concat(resource)
            .concat(any),
        content,
        List.of());
  }

  Resource leadingTo(List<String> names) {
    return new Resource(sotwPrefix, deltaPrefix, content, names);
  }

  /** Returns the tag and the length that precede a nested message. */
  private static ByteString field(int number, int bytes) {
    var output = ByteString.newOutput();
    try {
      var coded = CodedOutputStream.newInstance(output);
      coded.writeTag(number, WireFormat.WIRETYPE_LENGTH_DELIMITED);
      coded.writeUInt32NoTag(bytes);
      coded.flush();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write to memory", e);
    }
    return output.toByteString();
  }
}
