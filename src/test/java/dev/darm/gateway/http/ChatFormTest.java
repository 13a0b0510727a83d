package dev.darm.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChatFormTest {

    private static String shown(String text) throws IOException {
        return new ObjectMapper()
                .readTree(new ChatForm("memory", false, 0).whole("a-1", text, 0).utf8String())
                .at("/choices/0/message/content")
                .asText();
    }

    @Test
    void whatWasToldShowsNoPictureAndKeepsItsLines() throws IOException {
        assertThat(shown("![map](map.png) <img src=map.png>\nAlso\n\nEnd"))
                .isEqualTo("!\u2060[map](map.png) <\u2060img src=map.png>  \nAlso\n\nEnd");
    }

    @Test
    void codeStaysAsItIs() throws IOException {
        for (String code : List.of("```\n#include <stdio.h>\nList<String> all = vec![1];\n```", "make \\\nall"))
            assertThat(shown(code)).isEqualTo(code);
    }

    @Test
    void codeThatAnEditorAttachesIsNoPartOfAQuestionThatDoesNotPointAtIt() {
        String file = "```js src/a.js\nconst a = foo(1);\n```\n";

        assertThat(ChatHandler.withoutAttached(file + "Where does the press stand?"))
                .isEqualTo("Where does the press stand?");
        for (String whole : List.of(
                file + "What does this mean?",
                file,
                "```yaml\nservice: Jellyfin\n```\nWhat is the upload limit?",
                "Why?\n```\nnot closed"))
            assertThat(ChatHandler.withoutAttached(whole)).isEqualTo(whole);
    }
}
