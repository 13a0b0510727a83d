package dev.darm.memory.consolidation;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.darm.codec.ByteReader;
import dev.darm.codec.Hash;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.longterm.HighStakes;
import dev.darm.memory.longterm.NominationItem;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HighStakesTest {

    private static final Claim DOSE = Fleet.fact("insulin dose", 12);
    private static final Claim PORT = Fleet.fact("port", 80);

    private static void read(Fleet fleet, int head, Claim claim) {
        fleet.written.add(claim);
        fleet.heads.get(head).shortTerm.put(claim, ConsolidatorOutput.Standing.PENDING);
    }

    private static boolean agreed(Fleet fleet, Claim claim) {
        return fleet.heads.get(2).longTerm.find(claim.id()).isPresent();
    }

    @Test
    void fiveOfSevenAgreeOnAPortAndItTakesSixForADose() {
        Fleet fleet = new Fleet(7, 0, 1);
        fleet.heads.get(5).crash();
        fleet.heads.get(6).crash();
        read(fleet, 0, DOSE);
        read(fleet, 0, PORT);

        fleet.run(Duration.ofSeconds(30));
        assertThat(agreed(fleet, PORT)).isTrue();
        assertThat(agreed(fleet, DOSE)).isFalse();

        fleet.heads.get(5).start();
        fleet.run(Duration.ofSeconds(60));
        assertThat(agreed(fleet, DOSE)).isTrue();
    }

    @Test
    void aHeadCannotPassOffADoseAsAnOrdinaryClaim() {
        Fleet fleet = new Fleet(7, 2, 1);
        read(fleet, 0, DOSE);
        read(fleet, 0, PORT);

        fleet.run(Duration.ofSeconds(30));

        assertThat(agreed(fleet, PORT)).isTrue();
        assertThat(agreed(fleet, DOSE)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"1, 8000, 1", "3, 8000, 3", "4, 8000, 3", "4, 10000, 4", "7, 8000, 6", "10, 8000, 8", "7, 5100, 5"})
    void noSingleHeadCanKeepTheClassOutUnlessAllAreAskedFor(int heads, int tau, int needed) {
        Quorum quorum = new Quorum(new Fleet(heads, 0, 1).electorate, 6700, HighStakes.of(tau, List.of()), 1);

        assertThat(quorum.neededForHighStakes()).isEqualTo(needed);
    }

    @ParameterizedTest
    @CsvSource({
        "Grandma takes two doses a day., true",
        "Two vulnerabilities were found in the router., true",
        "CVE-2026-1234 affects the camera., true",
        "Die Firewall ist seit gestern offen., true",
        "The doser of the dishwasher is clogged., false",
        "The shed is locked at night., false"
    })
    void theShippedWordsAreFoundInAllTheirForms(String text, boolean high) {
        HighStakes shipped = ConsolidationSettings.of(
                        ConfigFactory.defaultReference().getConfig("darm"))
                .agreement()
                .highStakes();

        assertThat(shipped.cover(NominationItem.Kind.PROMOTE, Claim.of(text))).isEqualTo(high);
        assertThat(shipped.cover(NominationItem.Kind.WITHDRAW, Claim.of(text))).isFalse();
    }

    @Test
    void aCompoundCountsAsAWhole() {
        HighStakes stakes = HighStakes.of(8000, List.of("zero-day"));

        assertThat(stakes.cover(NominationItem.Kind.PROMOTE, Claim.of("The router has a zero-day.")))
                .isTrue();
        assertThat(stakes.cover(NominationItem.Kind.PROMOTE, Claim.of("The fair lasts a day.")))
                .isFalse();
    }

    @Test
    void aChainWithoutTheClassTakesNoBlockWithItsMark() {
        Fleet fleet = new Fleet(7, 0, 1);
        read(fleet, 0, DOSE);
        fleet.run(Duration.ofSeconds(10));

        assertThat(Fleet.settings(HighStakes.NONE, 1)
                        .rules(Fleet.CHAIN)
                        .refuse(fleet.chain.getFirst().payload(), fleet.electorate))
                .isPresent();
    }

    @Test
    void theClassStandsInTheBytes() {
        NominationItem item = new NominationItem(NominationItem.Kind.PROMOTE, Hash.ZERO, 1, List.of(), true);

        assertThat(ByteReader.readAll(item.bytes(), NominationItem::read)).isEqualTo(item);
    }
}
