package dev.darm.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class ChatFormTest {

    @Test
    void whatWasToldShowsNoPictureAndNoTagAndKeepsItsLines() throws IOException {
        String whole = new ChatForm("memory", false, 0)
                .whole("a-1", "![map](map.png) <b>3 < 4!\nAlso\n\nEnd", 0)
                .utf8String();

        assertThat(new ObjectMapper()
                        .readTree(whole)
                        .at("/choices/0/message/content")
                        .asText())
                .isEqualTo("!\u2060[map](map.png) <\u2060b>3 < 4!  \nAlso\n\nEnd");
    }
}
