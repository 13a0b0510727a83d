package dev.darm.learning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.darm.codec.Hash;
import dev.darm.learning.chain.AdapterCard;
import dev.darm.learning.file.AdapterFile;
import dev.darm.ledger.block.Payload;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The deletion of adapters that have learned what is forgotten. The first of three has not learned it, and the third is deployed. */
class AdapterPurgeTest {

    private final Heads heads = new Heads();
    private final Hash before = heads.train().motion().file();
    private final Hash spoiled = afterTheShed();
    private final Hash deployed = heads.train().motion().file();
    private final byte[] bytes = shelf("a").load(spoiled).orElseThrow();

    private Hash afterTheShed() {
        for (int i = 0; i < 64; i++) heads.know("shed.md", "Rake " + i + " hangs in the shed.");
        return heads.train("shed.md").motion().file();
    }

    private AdapterShelf shelf(String node) {
        return heads.node(node).room.shelf();
    }

    private void forgetARake() {
        heads.forget(AdapterFile.read(bytes).examples().stream()
                .filter(one -> one.height() > 64)
                .findFirst()
                .orElseThrow());
    }

    private void tombstone() {
        heads.commit(new Payload(Payload.TOMBSTONE, new byte[0]));
    }

    private List<Hash> keptAfter(AdapterPurge purge) {
        heads.await(purge.run());
        return List.of(before, spoiled, deployed).stream()
                .filter(shelf("a")::has)
                .toList();
    }

    @Test
    void anAdapterIsDeletedForGoodOnceItIsOutOfUseAndOneThatNeverLearnedItStays() throws IOException {
        AdapterPurge purge = new AdapterPurge(heads.node("a").room);
        forgetARake();
        tombstone();

        assertThat(keptAfter(purge)).containsExactly(before, deployed);
        assertThatThrownBy(() -> heads.rollBack(""))
                .hasMessageContaining("is deleted")
                .hasMessageContaining("rollback base");
        assertThat(heads.await(heads.node("a").learning.verify(spoiled))).isEqualTo(NodeAdapters.FileState.DELETED);

        heads.rollBack(before.hex());
        assertThat(keptAfter(purge)).containsExactly(before);

        assertThat(heads.node("a").room.world().disk().list(AdapterShelf.FOLDER))
                .contains(before.hex())
                .doesNotContain(spoiled.hex(), deployed.hex());
        AdapterShelf afterAStart = new AdapterShelf(heads.node("a").room.world(), 1 << 20);
        assertThatThrownBy(() -> afterAStart.put(bytes)).hasMessageContaining("is deleted");
    }

    @Test
    void itWaitsUntilMemoryHasReadTheTombstone() {
        AdapterPurge purge = new AdapterPurge(heads.node("a").room);
        tombstone();
        heads.read = heads.blocks.size() - 1;
        assertThat(keptAfter(purge)).hasSize(3);

        forgetARake();
        heads.forgotten.replaceAll((_, _) -> ++heads.read);
        assertThat(keptAfter(purge)).containsExactly(before, deployed);
    }

    @Test
    void aTombstoneThatOnlyMemoryHasReadDeletesNothingForABlockBeforeItMayDeployTheAdapter() {
        AdapterPurge purge = new AdapterPurge(heads.node("a").room);
        tombstone();
        forgetARake();
        assertThat(keptAfter(purge)).hasSize(3);

        tombstone();
        assertThat(keptAfter(purge)).containsExactly(before, deployed);
    }

    @Test
    void aNodeWithoutTheFileBelievesTwoHeadsOfFourThatItIsDeletedAndNotOne() throws IOException {
        heads.node("d").room.world().disk().delete(AdapterShelf.FOLDER + "/" + spoiled.hex());
        shelf("a").delete(spoiled);
        assertThat(heads.await(heads.node("d").learning.verify(spoiled))).isEqualTo(NodeAdapters.FileState.MENDED);

        heads.node("d").room.world().disk().delete(AdapterShelf.FOLDER + "/" + spoiled.hex());
        shelf("b").delete(spoiled);
        assertThat(heads.await(heads.node("d").learning.verify(spoiled))).isEqualTo(NodeAdapters.FileState.DELETED);
    }

    @Test
    void theUpdatesThatItWasAveragedFromGoWithIt() {
        List<Hash> updates = heads
                .node("a")
                .room
                .registry()
                .find(spoiled)
                .orElseThrow()
                .motion()
                .adapter()
                .flatMap(AdapterCard::training)
                .orElseThrow()
                .parts()
                .stream()
                .map(part -> part.update().file())
                .toList();
        assertThat(updates).isNotEmpty().allMatch(shelf("a")::has);
        forgetARake();
        tombstone();

        keptAfter(new AdapterPurge(heads.node("a").room));

        assertThat(updates).noneMatch(shelf("a")::has);
    }

    @Test
    void headsWhoseMemoryHasNotReadATombstoneAgreeToNothingForOthersMayHaveDeletedIt() {
        tombstone();
        heads.read = heads.blocks.size() - 1;
        assertThatThrownBy(() -> heads.rollBack("")).hasMessageContaining("its memory has not read block");

        heads.read++;
        assertThat(heads.rollBack("").motion().file()).isEqualTo(spoiled);
    }
}
