package dev.darm.sim;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.javadsl.Behaviors;
import java.lang.reflect.Field;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.h2.util.MathUtils;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("simulated")
class DatabasesTest {

    /** Adds a row, and says how many there are. */
    private static int add() {
        try (Connection connection =
                        DriverManager.getConnection("jdbc:h2:mem:shop;DB_CLOSE_DELAY=-1;DB_CLOSE_ON_EXIT=TRUE");
                Statement statement = connection.createStatement()) {
            statement.execute("create table if not exists things (id identity, name varchar)");
            statement.execute("insert into things (name) values ('lamp')");
            try (ResultSet count = statement.executeQuery("select count(*) from things")) {
                count.next();
                return count.getInt(1);
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private static int addOn(SimulatedCluster cluster, String node) {
        return cluster.onNode(node, system -> add());
    }

    /** Sets back a static field of H2, for what it does once in a JVM. */
    private static void set(Class<?> type, String name, @Nullable Object first) throws ReflectiveOperationException {
        Field field = type.getDeclaredField(name);
        field.setAccessible(true);
        field.set(null, first);
    }

    @Test
    void theDriverOfMySqlIsToldToStartNoThreadWhenJdbcLoadsIt() {
        assertThat(System.getProperty("com.mysql.cj.disableAbandonedConnectionCleanup"))
                .isEqualTo("true");
    }

    @Test
    void twoNodesUseTheDatabaseForTheFirstTimeAtTheSameMoment() throws ReflectiveOperationException {
        // it waits for chance in a method that is synchronized
        set(MathUtils.class, "secureRandom", null);
        List<Integer> counts = new ArrayList<>();
        try (SimulatedCluster cluster = SimulatedCluster.named("shop")
                .seed(1)
                .nodes(
                        2,
                        node -> Behaviors.setup(context -> {
                            counts.add(add());
                            return Behaviors.ignore();
                        }))
                .config("akka.actor.provider = local")
                .start()) {
            cluster.run(Duration.ofSeconds(5));
        }
        assertThat(counts).containsExactly(1, 1);
    }

    @Test
    void theFirstRunOfAJvmIsLikeTheOthers() throws ReflectiveOperationException {
        set(MathUtils.class, "secureRandom", null);
        List<Long> traces = new ArrayList<>();
        for (int run = 0; run < 2; run++)
            try (SimulatedCluster cluster = SimulatedCluster.named("shop")
                    .nodes(
                            2,
                            node -> Behaviors.setup(context -> {
                                add();
                                return Behaviors.ignore();
                            }))
                    .config("akka.actor.provider = local")
                    .start()) {
                traces.add(cluster.run(Duration.ofSeconds(5)).traceHash());
            }

        assertThat(traces.getLast()).isEqualTo(traces.getFirst());
    }

    @Test
    void aDatabaseInMemoryBelongsToOneNodeAndIsEmptyWhenThatStartsAgain() {
        for (int run = 0; run < 2; run++)
            try (SimulatedCluster cluster = SimulatedCluster.named("shop")
                    .seed(1)
                    .nodes(2, node -> Behaviors.ignore())
                    .config("akka.actor.provider = local")
                    .start()) {
                assertThat(addOn(cluster, "n1")).isEqualTo(1);
                assertThat(addOn(cluster, "n1")).isEqualTo(2);
                assertThat(addOn(cluster, "n2")).isEqualTo(1);

                cluster.crash("n1");
                cluster.restart("n1");

                assertThat(addOn(cluster, "n1")).isEqualTo(1);
            }
    }

    @Test
    void theEndOfANodeClosesNoDatabaseOfAnother() throws ReflectiveOperationException {
        set(Class.forName("org.h2.engine.OnExitDatabaseCloser"), "registered", false);
        try (SimulatedCluster cluster = SimulatedCluster.named("shop")
                .seed(1)
                .nodes(2, node -> Behaviors.ignore())
                .config("akka.actor.provider = local")
                .start()) {
            assertThat(addOn(cluster, "n1")).isEqualTo(1);
            assertThat(addOn(cluster, "n2")).isEqualTo(1);

            cluster.stop("n1");
            cluster.run(Duration.ofMinutes(1));

            assertThat(cluster.node("n1").running()).isFalse();
            assertThat(addOn(cluster, "n2")).isEqualTo(2);
        }
    }
}
