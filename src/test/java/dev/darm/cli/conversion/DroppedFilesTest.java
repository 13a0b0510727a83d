package dev.darm.cli.conversion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.darm.gateway.port.ConversionPort.TextView;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class DroppedFilesTest {

    private final DroppedFiles files = new DroppedFiles();

    private List<TextView> convert(String name, String content) {
        return files.convert(name, content.getBytes(StandardCharsets.UTF_8))
                .toCompletableFuture()
                .join()
                .documents();
    }

    @Test
    void aFileThatIsRefusedSaysWhyAndTheNextIsRead() {
        assertThatThrownBy(() -> convert("blank.html", "<p> </p>"))
                .hasMessageContaining("blank.html is not read: it holds no text");

        assertThat(convert("pier.html", "<h1>Pier</h1><p>It is long.</p>"))
                .singleElement()
                .satisfies(text -> assertThat(text.text()).contains("# Pier", "It is long."))
                .extracting(TextView::uri, TextView::format)
                .containsExactly("pier.html", "markdown");
    }

    @Test
    void plainTextIsLeftToBeFedAsItIs() {
        assertThat(convert("letter.txt", "From here on the road is closed.")).isEmpty();
        assertThat(convert("hosts.json", "[{\"name\": \"basalt\"}]")).isEmpty();
    }
}
