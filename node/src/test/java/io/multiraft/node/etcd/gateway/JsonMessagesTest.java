package io.multiraft.node.etcd.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import io.etcd.jetcd.api.AuthUserAddRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.TxnRequest;
import io.grpc.StatusException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JsonMessagesTest {
  private static List<DynamicMessage> parse(String json, Descriptor type) throws StatusException {
    return JsonMessages.parse(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8), type);
  }

  /** The time to parse a number grows with the square of its length. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "MemberRemoveRequest | {'ID':'#'}",
        "PutRequest | {'lease':'#'}",
        "PutRequest | {'lease':#}",
        "PutRequest | {'lease':['#']}",
        "PutRequest | {'lease':[['#']]}",
        "PutRequest | {'unknown':{'a':[{}]},'lease':'#'}",
        "PutRequest | {} {'lease':'#'}",
        "RangeRequest | {'min_mod_revision':'#'}",
        "RangeRequest | {'minModRevision':'#'}",
        "RangeRequest | {'sort_order':'#'}",
        "WatchRequest | {'create_request':{'filters':['NOPUT','#']}}",
        "TxnRequest | {'success':[{},{'requestTxn':{'compare':[{'version':'#'}]}}]}",
      })
  void refusesLongNumbers(String message, String json) {
    Descriptor type = PutRequest.getDescriptor().getFile().findMessageTypeByName(message);
    assertThatThrownBy(() -> parse(json.replace("#", "1." + "0".repeat(200)), type))
        .hasMessageStartingWith("INVALID_ARGUMENT: invalid JSON: the value of ")
        .hasMessageEndingWith(" is too long");
  }

  /** protobuf checks the range before it expands the exponent. */
  @ParameterizedTest
  @ValueSource(strings = {"'1e2000000000'", "1e2000000000", "'1e-2000000000'"})
  void refusesLargeExponents(String number) {
    Descriptor type =
        PutRequest.getDescriptor().getFile().findMessageTypeByName("MemberRemoveRequest");
    assertThatThrownBy(() -> parse("{'ID':" + number + "}", type))
        .hasMessageStartingWith("INVALID_ARGUMENT")
        .hasMessageContaining("uint64 value");
  }

  /** Otherwise passwords that differ only in such bytes are equal. */
  @Test
  void refusesBodyThatIsNotUtf8() {
    byte[] body = "{\"password\":\"p\u00e4ss\"}".getBytes(StandardCharsets.ISO_8859_1);
    assertThatThrownBy(() -> JsonMessages.parse(body, AuthUserAddRequest.getDescriptor()))
        .hasMessage("INVALID_ARGUMENT: invalid JSON: the request is not in UTF-8");
  }

  @Test
  void refusesUnpairedSurrogates() throws Exception {
    Descriptor type = AuthUserAddRequest.getDescriptor();
    assertThatThrownBy(() -> parse("{'password':'p\\udce4ss'}", type))
        .hasMessageEndingWith("the value of password has an unpaired surrogate");
    ByteString pair = parse("{'name':'\\ud83d\\ude00'}", type).get(0).toByteString();
    assertThat(AuthUserAddRequest.parseFrom(pair).getName()).isEqualTo(Character.toString(0x1F600));
  }

  /** These are also valid base64, of other bytes than the client means. */
  @ParameterizedTest
  @ValueSource(strings = {"1234", "true"})
  void refusesBytesThatAreNoString(String value) {
    assertThatThrownBy(() -> parse("{'value':" + value + "}", PutRequest.getDescriptor()))
        .hasMessage("INVALID_ARGUMENT: invalid JSON: the value of value must be a base64 string");
  }

  @Test
  void refusesDuplicateFields() {
    String json = "{'compare':[{'key':'YQ=='}],'compare':[{'key':'Yg=='}]}";
    assertThatThrownBy(() -> parse(json, TxnRequest.getDescriptor()))
        .hasMessage("INVALID_ARGUMENT: invalid JSON: Duplicate field 'compare'");
  }

  @Test
  void ignoresUnknownFieldsThatOccurTwice() throws Exception {
    Descriptor type = PutRequest.getDescriptor();
    assertThat(parse("{'//':'a','key':'YQ==','//':{'key':1,'key':2}}", type))
        .isEqualTo(parse("{'key':'YQ=='}", type));
  }

  @Test
  void acceptsNumbersAndBase64ThatLooksLikeOne() throws Exception {
    String digits = "1".repeat(400);
    String json =
        "{'key':'#','unknown':{'limit':'#'},'limit':1e3,'revision':'-9223372036854775808',"
            + "'sort_order':'DESCEND','max_mod_revision':null,'range_end':null}";
    ByteString parsed =
        parse(json.replace("#", digits), RangeRequest.getDescriptor()).get(0).toByteString();
    RangeRequest request = RangeRequest.parseFrom(parsed);
    assertThat(request.getKey().size()).isEqualTo(300);
    assertThat(request.getLimit()).isEqualTo(1_000);
    assertThat(request.getRevision()).isEqualTo(Long.MIN_VALUE);
    assertThat(request.getSortOrder()).isEqualTo(RangeRequest.SortOrder.DESCEND);
  }
}
