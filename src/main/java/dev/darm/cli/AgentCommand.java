package dev.darm.cli;

import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.NodeUrl;
import dev.darm.cli.deployment.Target;
import dev.darm.gateway.port.AgentToken;
import dev.darm.gateway.port.Right;
import dev.darm.memory.claim.AgentSource;
import dev.darm.node.ExitCode;
import java.io.PrintWriter;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Makes the token of an agent. */
@Command(
        name = "agent",
        mixinStandardHelpOptions = true,
        description = {
            "Makes a token by which an agent speaks in its own name and with no more rights than it needs. Nothing is stored: the token is proved by"
                    + " the nodes' own, and holds on all nodes that share that. A new token file of the nodes ends all tokens of agents."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./darm agent alice                      may ask and tell, for 90 days",
            "  ./darm agent reader --rights read       may only ask",
            "  ./darm agent nora --link                for a person: a link that logs in to the console",
            "  ./darm agent alice --days 7 --rights read,write,forget"
        })
final class AgentCommand implements Callable<Integer> {

    static final int MOST_DAYS = 3_650;

    private static final Pattern LOOPBACK = Pattern.compile("https?://(?:127\\.|localhost:|\\[::1])");

    @Spec
    @SuppressWarnings("NullAway.Init")
    CommandSpec spec;

    @Parameters(paramLabel = "NAME", description = "The agent's name; NAME@USER for one that works for one person.")
    String name = "";

    @Mixin
    AgentRights rights = new AgentRights();

    @Option(
            names = "--days",
            paramLabel = "DAYS",
            defaultValue = "90",
            description = "For how many days it holds, 1 to " + MOST_DAYS + " (default: ${DEFAULT-VALUE}).")
    int days;

    @Option(
            names = "--per-minute",
            paramLabel = "THINGS",
            description = "How much it may tell a minute at each node (default: darm.gateway.remembered-a-minute).")
    @Nullable
    Integer perMinute;

    @Option(names = "--key", paramLabel = "FILE", description = AgentKey.OPTION)
    @Nullable
    Path key;

    @Option(names = "--link", description = "Prints a link to the console that fills in the token, to send to a phone.")
    boolean link;

    @Mixin
    Target target = new Target();

    @Override
    public Integer call() {
        if (!AgentSource.isName(name))
            throw new Failure(ExitCode.USAGE, "'" + name + "' is no name; expected " + AgentSource.A_NAME);
        if (days < 1 || days > MOST_DAYS)
            throw new Failure(
                    ExitCode.USAGE, "the token cannot hold for " + days + " days; expected 1 to " + MOST_DAYS);
        if (perMinute != null && (perMinute < 1 || perMinute > AgentToken.MOST_A_MINUTE))
            throw new Failure(
                    ExitCode.USAGE, "--per-minute is " + perMinute + "; expected 1 to " + AgentToken.MOST_A_MINUTE);
        String own = target.token()
                .orElseThrow(() -> new Failure(
                        ExitCode.NO_INPUT,
                        "the nodes have no token yet; start them once with `./darm up`, or use --token"));
        String agent = key == null ? name : AgentKey.in(key).name(name);
        LocalDate until = LocalDate.now(ZoneOffset.UTC).plusDays(days);
        AgentToken token = new AgentToken(
                agent, rights.given(), until, perMinute == null ? OptionalInt.empty() : OptionalInt.of(perMinute));
        PrintWriter out = spec.commandLine().getOut();
        out.println(link ? linkWith(token.sign(own)) : token.sign(own));
        out.flush();
        spec.commandLine()
                .getErr()
                .printf(
                        Locale.ROOT,
                        "%s may %s until %s. %s%n",
                        agent,
                        String.join(
                                ", ",
                                token.rights().stream().map(Right::toString).toList()),
                        until,
                        link
                                ? "So may whoever gets the link."
                                        + (LOOPBACK.matcher(console()).lookingAt()
                                                ? " It opens on this machine only; --node names another address."
                                                : "")
                                : "Use it as DARM_TOKEN, --token or Authorization: Bearer …");
        return ExitCode.OK.code();
    }

    private String console() {
        return NodeUrl.of(target.addresses().getFirst());
    }

    /** A browser sends nothing of what stands behind the "#", so the token gets into no log of a proxy. */
    private String linkWith(String token) {
        return console() + "/darm#login?token=" + URLEncoder.encode(token, StandardCharsets.UTF_8);
    }
}
