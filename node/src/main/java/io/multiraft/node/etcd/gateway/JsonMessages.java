package io.multiraft.node.etcd.gateway;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import io.grpc.Status;
import io.grpc.StatusException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufOutputStream;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Converts between the messages of etcd's API and JSON, with the names of fields as in etcd. */
final class JsonMessages {
  /** A small piece of JSON can become a large object, so the number of pieces is limited, too. */
  private static final int MAX_TOKENS = 200_000;

  private static final int MAX_DEPTH = 100;

  /** The time to parse a number grows with the square of its length. */
  private static final int MAX_NUMBER_CHARS = 100;

  /** For the names of fields in a message with a few keys. */
  private static final int SPARE_BYTES = 512;

  private static final JsonFactory FACTORY =
      JsonFactory.builder()
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxTokenCount(MAX_TOKENS)
                  .maxNestingDepth(MAX_DEPTH)
                  .build())
          .build();

  private static final JsonFormat.Parser PARSER = JsonFormat.parser().ignoringUnknownFields();

  private static final JsonFormat.Printer PRINTER =
      JsonFormat.printer().preservingProtoFieldNames().omittingInsignificantWhitespace();

  private JsonMessages() {}

  /**
   * Parses a request body: any number of JSON objects, one after the other.
   *
   * @throws StatusException INVALID_ARGUMENT if it is no such thing
   */
  static List<DynamicMessage> parse(byte[] body, Descriptor type) throws StatusException {
    List<DynamicMessage> messages = new ArrayList<>();
    try {
      String text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(body)).toString();
      for (String object : split(text, type)) {
        DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
        PARSER.merge(object, message);
        messages.add(message.build());
      }
      return messages;
    } catch (CharacterCodingException e) {
      throw invalid("the request is not in UTF-8");
    } catch (JsonProcessingException e) {
      throw invalid(e.getOriginalMessage());
    } catch (InvalidProtocolBufferException e) {
      throw invalid(e.getMessage());
    } catch (IOException e) {
      throw new IllegalStateException(e); // reads from memory
    }
  }

  private static StatusException invalid(String why) {
    return Status.INVALID_ARGUMENT.withDescription("invalid JSON: " + why).asException();
  }

  private static List<String> split(String text, Descriptor type) throws IOException {
    List<String> objects = new ArrayList<>();
    try (JsonParser parser = FACTORY.createParser(text)) {
      while (parser.nextToken() != null) {
        if (!parser.isExpectedStartObjectToken()) {
          throw new InvalidProtocolBufferException("the request must be an object");
        }
        int start = (int) parser.currentTokenLocation().getCharOffset();
        checkFields(parser, type);
        objects.add(text.substring(start, (int) parser.currentLocation().getCharOffset()));
      }
    }
    return objects;
  }

  /**
   * Reads to the end of the current object, and refuses values that JsonFormat would misread or
   * take too long for.
   */
  private static void checkFields(JsonParser parser, Descriptor type) throws IOException {
    Set<String> seen = new HashSet<>();
    while (parser.nextToken() == JsonToken.FIELD_NAME) {
      String name = parser.currentName();
      Optional<FieldDescriptor> field = findField(type, name);
      parser.nextToken();
      if (field.isEmpty()) {
        parser.skipChildren();
      } else if (seen.add(name)) {
        checkValue(parser, field.get());
      } else {
        throw new InvalidProtocolBufferException("Duplicate field '" + name + "'");
      }
    }
  }

  private static Optional<FieldDescriptor> findField(Descriptor type, String name) {
    return type.getFields().stream()
        .filter(field -> field.getName().equals(name) || field.getJsonName().equals(name))
        .findFirst();
  }

  private static void checkValue(JsonParser parser, FieldDescriptor field) throws IOException {
    if (parser.isExpectedStartArrayToken()) {
      // also if the field is not repeated: JsonFormat takes [1] for 1
      while (parser.nextToken() != JsonToken.END_ARRAY) {
        checkValue(parser, field);
      }
    } else if (parser.isExpectedStartObjectToken() && field.getJavaType() == JavaType.MESSAGE) {
      checkFields(parser, field.getMessageType());
    } else if (isNumber(field) && parser.getTextLength() > MAX_NUMBER_CHARS) {
      throw invalidValue(field, "is too long");
    } else if (field.getJavaType() == JavaType.STRING
        && !StandardCharsets.UTF_8.newEncoder().canEncode(parser.getText())) {
      throw invalidValue(field, "has an unpaired surrogate");
    } else if (field.getJavaType() == JavaType.BYTE_STRING
        && (parser.currentToken().isNumeric() || parser.currentToken().isBoolean())) {
      throw invalidValue(field, "must be a base64 string");
    } else {
      parser.skipChildren();
    }
  }

  private static InvalidProtocolBufferException invalidValue(FieldDescriptor field, String why) {
    return new InvalidProtocolBufferException("the value of " + field.getName() + " " + why);
  }

  private static boolean isNumber(FieldDescriptor field) {
    return switch (field.getJavaType()) {
      case INT, LONG, FLOAT, DOUBLE, ENUM -> true;
      case BOOLEAN, STRING, BYTE_STRING, MESSAGE -> false;
    };
  }

  /** Writes a message into a new buffer, which is outside of the heap as responses of gRPC are. */
  static ByteBuf print(DynamicMessage message, ByteBufAllocator allocator) {
    // most of a large message is in base64
    ByteBuf json = allocator.ioBuffer(SPARE_BYTES + message.getSerializedSize() / 3 * 4);
    boolean complete = false;
    try {
      Writer out = new OutputStreamWriter(new ByteBufOutputStream(json), StandardCharsets.UTF_8);
      PRINTER.appendTo(message, out);
      out.flush();
      complete = true;
      return json;
    } catch (IOException e) {
      throw new IllegalStateException(e); // only for google.protobuf.Any, which etcd does not use
    } finally {
      if (!complete) {
        json.release();
      }
    }
  }
}
