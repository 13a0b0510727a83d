package dev.darm.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import dev.darm.settings.Checked;
import java.nio.file.Path;

/**
 * The part of a node file that a client needs: where the node answers, and where its token and its keys lie.
 *
 * @param name of the node, which {@code cluster} lists
 * @param tokenFile absolute, as is {@code keysFolder}
 */
public record NodeContact(String name, ClusterSettings cluster, Path tokenFile, Path keysFolder) {

    /**
     * Reads no more than that, and none of the defaults of Akka; a wrong value elsewhere in the file is not noticed.
     *
     * @throws StartFailure as {@link NodeConfig#load} does, for the values that are read
     */
    public static NodeContact load(Path file) {
        Path absolute = file.toAbsolutePath().normalize();
        try {
            Config darm = ConfigFactory.parseFile(
                            absolute.toFile(), ConfigParseOptions.defaults().setAllowMissing(false))
                    .withFallback(ConfigFactory.systemProperties())
                    .withFallback(Defaults.OF_CONTACTS)
                    .resolve()
                    .getConfig("darm");
            return new NodeContact(
                    Checked.section(darm, "node").name("name"),
                    ClusterSettings.of(darm),
                    NodeConfig.path(absolute, darm, "data-folder")
                            .resolve(darm.getString("gateway.token-file"))
                            .normalize(),
                    NodeConfig.path(absolute, darm, "keys-folder"));
        } catch (ConfigException e) {
            // it is wrong, or refers to other defaults
            return NodeConfig.load(absolute).contact();
        }
    }

    /** Where the node answers HTTP. */
    public String httpAddress() {
        return cluster.node(name).httpAddress();
    }

    /** The node's validator key. */
    public Path validatorFile() {
        return keysFolder.resolve(name + ".validator");
    }

    /** Read when the first file is. */
    private static final class Defaults {
        static final Config OF_CONTACTS = ConfigFactory.parseResources("reference/node.conf")
                .withFallback(ConfigFactory.parseResources("reference/gateway.conf"));
    }
}
