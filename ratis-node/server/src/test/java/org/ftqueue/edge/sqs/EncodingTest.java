package org.ftqueue.edge.sqs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.ftqueue.edge.http.HttpBody;
import org.ftqueue.edge.http.HttpRequest;
import org.ftqueue.edge.sqs.action.SqsError;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.w3c.dom.Document;

class EncodingTest {
    private static final String TEXT = "<a>&amp;]]>\"'\\\r\n\t+% ä😀";

    /** Each character of the body is one byte. */
    private static DecodedRequest decode(String body) {
        Map<String, String> fields =
                body.startsWith("Action=") ? Map.of() : Map.of(JsonEncoding.TARGET, "AmazonSQS.SendMessageBatch");
        HttpBody bytes = new HttpBody();
        bytes.write(body.getBytes(StandardCharsets.ISO_8859_1));
        return Encoding.of(fields).decode(new HttpRequest("POST", URI.create("/"), false, fields, bytes));
    }

    private static String text(HttpBody body) throws IOException {
        return new String(body.open().readAllBytes(), StandardCharsets.UTF_8);
    }

    private static Document parse(HttpBody xml) throws Exception {
        return DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(xml.open());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            X&Version=1&A=a+b%2B=&B&N=7 | {"A":"a b+=","B":"","N":7,"C":null}
            X&AttributeName.10=c&AttributeName.2=b&TagKey=k | {"AttributeNames":["b","c"],"TagKeys":["k"]}
            X&Entries=&Attribute.Name=a.b&Attribute.Value=true | {"Entries":[],"Attributes":{"a.b":true}}
            CreateQueue&Tag.1.Key=k&Tag.1.Value= | {"tags":{"k":""}}
            TagQueue&Tags.1.Key=k&Tags.1.Value=v | {"Tags":{"k":"v"}}
            X&DeleteMessageBatchRequestEntry.1.Id=a | {"Entries":[{"Id":"a"}]}
            X&MessageAttribute.1.Name=n&MessageAttribute.1.Value.DataType=T | {"MessageAttributes":{"n":{"DataType":"T"}}}
            """)
    void aFormGetsTheShapeOfJson(String form, String json) {
        assertThat(decode("Action=" + form).values())
                .isNotEmpty()
                .isEqualTo(decode(json).values());
    }

    @Test
    void aFullBatchWithAllAttributesIsWithinTheBounds() {
        StringBuilder form = new StringBuilder("Action=SendMessageBatch");
        for (int i = 0; i < 100; i++) {
            String name = "&SendMessageBatchRequestEntry." + (1 + i / 10) + ".MessageAttribute." + (1 + i % 10);
            form.append(name + ".Name=n" + i + name + ".Value.DataType=Binary" + name + ".Value.BinaryValue="
                    + "A".repeat(13_980));
        }
        assertThat((List<?>) decode(form.toString()).values().get("Entries")).hasSize(10);
    }

    @Test
    void theLargestMessageIsReadInItsLongestEscaping() {
        Map<String, String> expected = Map.of("B", "A".repeat(1 << 20));

        assertThat(decode("{\"B\":\"" + "\\u0041".repeat(1 << 20) + "\"}").values())
                .isEqualTo(expected);
        assertThat(decode("Action=X&B=" + "%41".repeat(1 << 20)).values()).isEqualTo(expected);
    }

    static Stream<String> malformed() {
        return Stream.of(
                "[]",
                "{secret",
                "{} {}",
                "{\"a\":[",
                "{\"a\":[null]}",
                "{\"a\":1,\"a\":2}",
                "{\"a\":\"\300\200\"}",
                "{\"a\":" + "[".repeat(100_000),
                "{\"a\":[" + "0,".repeat(5_000) + "0]}",
                "{\"" + "a".repeat(100_000) + "\":1}",
                "Action=X&a=%secret",
                "Action=X&a=%4",
                "Action=X&a=%C0%80",
                "Action=X&a=%ED%A0%80",
                "Action=X&a=1&a=2",
                "Action=X&a=1&a.b=2",
                "Action=X&" + "a.".repeat(100),
                "Action=X" + "&".repeat(5_000),
                "Action=X&TagKey.1=a&TagKey.99999999999=b",
                "Action=X&a=" + "a".repeat(2 << 20));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("malformed")
    void malformedInputIsRefusedAndNotQuoted(String body) {
        assertThatThrownBy(() -> decode(body))
                .hasFieldOrPropertyWithValue("error", SqsError.INVALID_PARAMETER)
                .hasMessageNotContaining("secret");
    }

    @Test
    void anOversizedBatchHasItsOwnError() {
        String mebibyte = "a".repeat(1 << 20);
        for (String body : List.of("{\"a\":\"%s%s\"}", "Action=SendMessageBatch&a=%s&b=%s")) {
            assertThatThrownBy(() -> decode(body.formatted(mebibyte, mebibyte)))
                    .hasFieldOrPropertyWithValue("error", SqsError.BATCH_TOO_LONG);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            DeleteQueue | {} | /"><ResponseMetadata><RequestId>id</RequestId></ResponseMetadata></DeleteQueueResponse>
            ReceiveMessage | {} | <ReceiveMessageResult></ReceiveMessageResult>
            X | {"queueUrls":["a","b"]} | <XResult><QueueUrl>a</QueueUrl><QueueUrl>b</QueueUrl></XResult>
            X | {"Successful":[{"Id":1}],"Failed":[{}]} | <XResultEntry><Id>1</Id></XResultEntry><BatchResultErrorEntry>
            X | {"Messages":[{"Attributes":{"a":1}}]} | <Message><Attribute><Name>a</Name><Value>1</Value>
            X | {"MessageAttributes":{"a":{"DataType":1}}} | <MessageAttribute><Name>a</Name><Value><DataType>1<
            """)
    void xmlHasTheNamesOfTheQueryProtocol(String action, String json, String xml) throws IOException {
        assertThat(text(new QueryEncoding().result(action, decode(json).values(), "id")))
                .contains(xml);
    }

    @Test
    void textStaysTextInXml() throws Exception {
        Document tags = parse(new QueryEncoding().result("X", Map.of("Tags", Map.of(TEXT, TEXT.repeat(5_000))), "id"));
        Document error = parse(new QueryEncoding().error(SqsError.INVALID_ACTION, TEXT + "\0" + (char) 0xD800, "id"));

        assertThat(tags.getElementsByTagName("Key").item(0).getTextContent()).isEqualTo(TEXT);
        assertThat(tags.getElementsByTagName("Value").item(0).getTextContent()).isEqualTo(TEXT.repeat(5_000));
        assertThat(error.getElementsByTagName("Message").item(0).getTextContent())
                .isEqualTo(TEXT + Character.toString(0xFFFD).repeat(2));
    }

    @Test
    void textAndTypesSurviveInJson() throws IOException {
        String message = TEXT + "\0" + (char) 0xD800;
        byte[] error = new JsonEncoding()
                .error(SqsError.INVALID_ACTION, message, "id")
                .open()
                .readAllBytes();

        assertThat(decode(new String(error, StandardCharsets.ISO_8859_1)).values())
                .containsEntry("message", message);
        assertThat(text(new JsonEncoding().result("X", Map.of("a", List.of(1, 2L, true, "3")), "id")))
                .isEqualTo("{\"a\":[1,2,true,\"3\"]}");
    }
}
