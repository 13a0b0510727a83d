package dev.darm.node.swarm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SavedSwarmTest {

    @Test
    void aLineInThePlaceOfAnotherIsNoticedAndAFileOfAnEarlierBuildIsRead(@TempDir Path folder) throws IOException {
        SavedSwarm saved = new SavedSwarm(folder.resolve("a.swarm"));
        saved.write(cursor ->
                new SwarmExport.Page("piece" + cursor, 2, 0, cursor.length() < 3 ? cursor + "x" : null, List.of()));
        List<String> lines = Files.readAllLines(saved.file());
        assertThat(saved.contents().agents()).isEqualTo(6);

        List<String> repeated = new ArrayList<>(lines);
        repeated.set(2, lines.get(1));
        Files.write(saved.file(), repeated);
        assertThatThrownBy(saved::contents)
                .isInstanceOf(SavedSwarm.Damaged.class)
                .hasMessageContaining("a.swarm is damaged");

        lines.set(lines.size() - 1, "{\"pieces\":3}");
        Files.write(saved.file(), lines);
        assertThat(saved.contents().agents()).isEqualTo(6);
    }
}
