package dev.darm.model;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import dev.darm.settings.Checked;
import dev.darm.world.HttpCaller;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A model that the fleet may ask, and what a call of it costs. One that a server splits over machines (llama.cpp's RPC, exo) is one entry with the watts of all.
 *
 * @param name by which DARM knows it
 * @param url of its server, as each node reaches it; see {@code darm.model.url}. Or {@code onnx:} or {@code gguf:} and a path of the node's machine
 * @param model by which that server knows it
 * @param billions of parameters, above 0
 * @param price of a million tokens, read or written, in the currency of {@code darm.model.router.kwh}
 * @param watts that the fleet draws for it while it answers; 0 for a hosted one
 * @param context the tokens that it can read and write in one call
 * @param key that the server asks for; only a node's own file has one
 * @param node whose battery feeds the server, or several with commas between; empty when that of whichever node asks is taken to
 * @param sure the least {@linkplain Completion#sureness sureness} of a reply that does not go on to a larger model, 0 to 1; at 0 its server is not asked for it
 */
public record ModelEntry(
        String name,
        URI url,
        String model,
        double billions,
        double price,
        double watts,
        int context,
        String key,
        String node,
        double sure) {

    /** The fewest tokens of a prompt and its reply that a model of the fleet must take. */
    public static final int LEAST_CONTEXT = 256;

    /** The scheme of the address of a file in GGUF. */
    public static final String GGUF = "gguf";

    /** The schemes of the addresses of models that run in a node's own process; a folder or a file follows. */
    private static final List<String> IN_PROCESS = List.of("onnx", GGUF);

    /** Stands for the runtime of such models in a node that has none, as within another program and in the simulator. */
    public static final HttpCaller NO_RUNTIME = (address, json, timeout) -> CompletableFuture.failedStage(
            new IOException(address + ": only a node that ./darm has started runs a model in its own process"));

    static final String[] NEEDED = {"name", "url", "billions"};

    /** The keys that may be left out; an empty one follows from the others. */
    static final Config USUAL = ConfigFactory.parseString(
            "model = \"\", price = 0, watts = \"\", context = 8192, key = \"\", node = \"\", sure = 0");

    /** The size of the model of {@code darm.model.url}, which says none. Chosen: what most run. */
    private static final double USUAL_BILLIONS = 7;

    private static final int MOST_CONTEXT = 100_000_000;

    /**
     * The one of {@code darm.model.url}.
     *
     * @param keys of {@code darm.model}; where their context is 0, its server alone knows it
     */
    static ModelEntry of(ModelSettings settings, Checked keys) {
        boolean known = keys.integer("context", 0, MOST_CONTEXT) > 0;
        return new ModelEntry(
                settings.name(),
                settings.url().orElseThrow(),
                settings.name(),
                USUAL_BILLIONS,
                0,
                Grade.of(USUAL_BILLIONS).watts,
                known ? keys.integer("context", LEAST_CONTEXT, MOST_CONTEXT) : Integer.MAX_VALUE,
                settings.key(),
                "",
                0);
    }

    /**
     * Reads the keys of {@code darm.model.servers} from JSON, without a {@code key}: all nodes would store it.
     *
     * @throws ConfigException that names the key and what was expected
     */
    public static ModelEntry parse(String json) {
        Checked keys = new Checked(Checked.ofJson(json, "the model"), "model");
        if (keys.config().hasPath("key"))
            throw keys.bad("key", "none: it belongs in darm.model.servers of the nodes' files", "one");
        ModelEntry model = of(keys.completed(USUAL, NEEDED));
        // or any node could have the others load its files
        if (model.isInProcess())
            throw keys.bad(
                    "url",
                    "that of a server: a model that a node runs itself belongs in darm.model.servers of its file");
        return model;
    }

    static ModelEntry of(Checked keys) {
        String name = keys.text("name");
        if (!name.matches("[\\w.:/@-]{1,100}")) throw keys.bad("name", "1 to 100 letters, digits and . : / @ _ -");
        String scheme = keys.text("url").split(":", 2)[0];
        URI url = IN_PROCESS.contains(scheme) ? onDisk(keys, scheme) : keys.url("url");
        if (url.getUserInfo() != null) throw keys.bad("url", "an address without a password", "one with");
        if (url.getRawQuery() != null || url.getRawFragment() != null)
            throw keys.bad("url", "an address without ? and #, for a path is added to it");
        double billions = keys.number("billions", 1e-6, 100_000);
        double price = keys.number("price", 0, 100_000);
        double usualWatts = price > 0 ? 0 : Grade.of(billions).watts;
        return new ModelEntry(
                name,
                url,
                isLeftOut(keys, "model") ? name : keys.text("model"),
                billions,
                price,
                isLeftOut(keys, "watts") ? usualWatts : keys.number("watts", 0, 1_000_000),
                keys.integer("context", LEAST_CONTEXT, MOST_CONTEXT),
                isLeftOut(keys, "key") ? "" : keys.text("key").strip(),
                isLeftOut(keys, "node") ? "" : keys.text("node").strip(),
                keys.fraction("sure"));
    }

    private static URI onDisk(Checked keys, String scheme) {
        String path = keys.text("url").replaceFirst("^\\w+:?", "").replaceFirst("^/+", "/");
        String expected = "%1$s: and the whole path of a model, such as %1$s:/srv/models/small".formatted(scheme);
        if (!path.startsWith("/")) throw keys.bad("url", expected);
        try {
            return new URI(scheme, null, path, null);
        } catch (URISyntaxException e) {
            ConfigException clearer = keys.bad("url", expected);
            clearer.addSuppressed(e);
            throw clearer;
        }
    }

    /** Whether it runs in the process of the node whose file names it; the path of its address is then its folder or file. */
    public boolean isInProcess() {
        return isInProcess(url);
    }

    static boolean isInProcess(URI url) {
        return url.getScheme() != null && IN_PROCESS.contains(url.getScheme());
    }

    private static boolean isLeftOut(Checked keys, String key) {
        return "".equals(keys.config().getAnyRef(key));
    }

    public Grade grade() {
        return Grade.of(billions);
    }

    /** Whether it was sure enough of what it {@code said}, or nothing is known of that. */
    public boolean isSureOf(Completion said) {
        return said.sureness().orElse(1) >= sure;
    }

    /** As {@link #parse} reads it. */
    ObjectNode json() {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("name", name)
                .put("url", url.toString())
                .put("model", model)
                .put("billions", billions)
                .put("price", price)
                .put("watts", watts)
                .put("context", context);
        if (sure > 0) json.put("sure", sure);
        return node.isEmpty() ? json : json.put("node", node);
    }

    @Override
    public String toString() {
        return name + " at " + url;
    }

    /** Tells this model from another that had its name before; a server may move. */
    String identity() {
        return model + " " + billions;
    }
}
