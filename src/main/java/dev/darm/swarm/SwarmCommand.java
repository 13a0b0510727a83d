package dev.darm.swarm;

import akka.actor.typed.ActorRef;
import dev.darm.codec.Hash;
import dev.darm.codec.WireMessage;
import dev.darm.dht.Dht;
import dev.darm.dht.DhtEntry;
import dev.darm.dht.KeySpace;
import dev.darm.swarm.answer.Lesson;
import dev.darm.swarm.answer.PollMessage;
import dev.darm.swarm.answer.SwarmAnswer;
import dev.darm.swarm.census.Census;
import dev.darm.swarm.genome.Founder;
import dev.darm.swarm.genome.Lineage;
import dev.darm.swarm.life.AgentState;
import dev.darm.swarm.life.Complaints;
import dev.darm.swarm.life.DivisionMessage;
import dev.darm.swarm.life.LifeRules;
import dev.darm.swarm.life.Vacancy;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;

/** All that a {@link SwarmHost} can be told. */
public sealed interface SwarmCommand {

    /** Something that a user wants. Each gets one reply, which may be {@link SwarmReply.Refused}. */
    sealed interface Request extends SwarmCommand {
        ActorRef<SwarmReply> replyTo();
    }

    /** Trains a founder on 1 to 20,000 sentences, and starts a swarm of its children. Replied to when the training begins. */
    record Found(List<Lesson> lessons, SwarmSettings.Start start, ActorRef<SwarmReply> replyTo) implements Request {}

    /**
     * Starts a swarm of a saved founder, whose memories are to be brought by {@link Memorise}.
     *
     * @param ancestor whose children the first agents are; empty when {@link Adopt} brings them
     */
    record Restore(Charter saved, Optional<Lineage> ancestor, int agents, LifeRules rules, ActorRef<SwarmReply> replyTo)
            implements Request {}

    /** Lets a swarm run that was being filled: all its sentences, or all pieces of its export, are there. */
    record Filled(ActorRef<SwarmReply> replyTo) implements Request {}

    /** Stops the swarm, which keeps all it has, or lets it go on. */
    record Run(boolean running, ActorRef<SwarmReply> replyTo) implements Request {}

    /** Ends the swarm and deletes its agents and memories. */
    record Wipe(ActorRef<SwarmReply> replyTo) implements Request {}

    /** Marks a lineage as one whose last agents never end, or takes the mark away. */
    record Keep(Lineage lineage, boolean keep, ActorRef<SwarmReply> replyTo) implements Request {}

    /** Has all nodes forget the sentences with these {@linkplain Lesson#mark marks}, and the votes on them. */
    record Forget(List<Long> marks, ActorRef<SwarmReply> replyTo) implements Request {}

    /** Takes back the votes against the answers to a question. */
    record Pardon(String question, ActorRef<SwarmReply> replyTo) implements Request {}

    /** Replied to with {@link SwarmReply.Seen}. With {@code count} this node counts its agents anew, which takes the longer the more they are. */
    record Look(boolean count, ActorRef<SwarmReply> replyTo) implements Request {}

    /** Replied to with {@link SwarmReply.Answered}. */
    record Ask(String question, ActorRef<SwarmReply> replyTo) implements Request {}

    /** Stores at most 256 entries of an export in the DHT. */
    record Memorise(List<DhtEntry> entries, ActorRef<SwarmReply> replyTo) implements Request {}

    /** A request for one node, to which any other passes it on. */
    sealed interface Addressed extends Request, WireMessage {
        String node();
    }

    /** A user's word on an answer. */
    record Judge(String answer, boolean good, ActorRef<SwarmReply> replyTo) implements Addressed {
        @Override
        public String node() {
            return SwarmAnswer.nodeOf(answer);
        }
    }

    /** Lets agents of an export live on a device; to repeat it does nothing. */
    record Adopt(String node, long epoch, String device, List<AgentState> agents, ActorRef<SwarmReply> replyTo)
            implements Addressed {}

    /** Replied to with {@link SwarmReply.AgentPage}: the agents after the one of that device and id. */
    record ListAgents(String node, String device, long id, ActorRef<SwarmReply> replyTo) implements Addressed {}

    /** Replied to with {@link SwarmReply.MemoryPage}: the entries after that id. */
    record ListMemories(String node, Optional<Hash> after, ActorRef<SwarmReply> replyTo) implements Addressed {}

    /** From now on these devices of the node are on. Without it all are. */
    record DevicesAre(SortedSet<String> online) implements SwarmCommand {}

    /** Bad input of a node, or of {@link Complaints#CLIENT}, that was refused before it came here, to be counted. */
    record Complain(String peer, Complaints.Kind kind, String why) implements SwarmCommand {}

    /** The word of another node's host. */
    sealed interface Said extends SwarmCommand, WireMessage {
        String from();

        @Override
        default String speaker() {
            return from();
        }
    }

    /** The edition that a node has, and its room for agents. */
    record Advert(Allotment.Size size, long epoch, long revision, Vacancy vacancy) implements Said {
        @Override
        public String from() {
            return size.node();
        }
    }

    record WantEdition(String from) implements Said {}

    record EditionIs(String from, CharterEdition edition) implements Said {}

    /** A word that holds for one swarm only. */
    sealed interface OfEpoch extends Said {
        long epoch();
    }

    record Dividing(String from, long epoch, DivisionMessage message) implements OfEpoch {}

    record Polling(String from, long epoch, PollMessage message) implements OfEpoch {

        @Override
        public int count() {
            return message instanceof PollMessage.Bundle bundle
                    ? Math.max(1, bundle.messages().size())
                    : 1;
        }
    }

    record Counted(String from, long epoch, Census census) implements OfEpoch {}

    /** The word of the host's own timers and children. */
    sealed interface Inner extends SwarmCommand {}

    record PeersAre(SortedMap<String, ActorRef<SwarmCommand>> peers) implements Inner {}

    /** The founder of the training with that seed has learned so many percent. */
    record Training(long seed, int percent) implements Inner {}

    record Trained(Founder founder, KeySpace keys) implements Inner {}

    /** Of these a node without a swarm has no use. */
    sealed interface ForHive extends Inner {}

    enum Tick implements ForHive {
        DEADLINES,
        GOSSIP,
        SAVE,
        CENSUS,
        AGENTS,
        LINGERED,
        SYNC
    }

    record DhtFound(Dht.Findings findings) implements ForHive {}

    record DhtStored(Dht.Stored stored) implements ForHive {}

    record DhtScanned(Dht.Scanned scanned) implements ForHive {}

    record DhtCounted(Dht.Statistics statistics) implements ForHive {}
}
