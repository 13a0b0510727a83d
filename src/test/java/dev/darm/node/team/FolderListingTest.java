package dev.darm.node.team;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FolderListingTest {

    @TempDir
    Path folder;

    private static FolderListing listing(String path) {
        return new FolderListing(new TreeMap<>(Map.of(path, "a".repeat(64))));
    }

    @Test
    void itIsReadAsItWasWrittenAndWeightsAreNone() throws IOException {
        FolderListing listing = listing("onnx/my  model.onnx");

        assertThat(FolderListing.in(Files.writeString(folder.resolve("list"), listing.text())))
                .contains(listing);
        assertThat(FolderListing.in(Files.write(folder.resolve("weights"), new byte[] {-1, 0})))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"../beside", "/top", "onnx/../../beside", "onnx/", ""})
    void noPathLeadsOutOfTheFolder(String path) throws IOException {
        Path list = Files.writeString(folder.resolve("list"), listing(path).text());

        assertThatThrownBy(() -> FolderListing.in(list)).hasMessageContaining("no hash and path within it");
    }
}
