package dev.darm.journal;

import com.typesafe.config.Config;
import dev.darm.settings.Checked;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;

/**
 * The keys {@code darm.journal.redis.*}; {@code reference/journal.conf} says what each means.
 *
 * @param uri of the server, perhaps with a password
 * @param timeout for one command
 * @param retry the pause before a command is tried again
 * @param look how often the server is asked whether it still has all
 * @param acceptLoss whether a server will do that may lose what it has acknowledged
 */
public record RedisSettings(String uri, Duration timeout, Duration retry, Duration look, boolean acceptLoss) {

    public static RedisSettings of(Config darm) {
        Checked keys = Checked.section(darm, "journal.redis");
        String uri = keys.text("uri");
        // what was found is not shown, for it may hold a password
        if (!isServer(uri))
            throw keys.bad(
                    "uri",
                    "redis://host:port or rediss://host:port, with marks in a password written as %2F and the like",
                    "another text");
        Duration least = Duration.ofMillis(10);
        Duration most = Duration.ofMinutes(10);
        return new RedisSettings(
                uri,
                keys.duration("timeout", least, most),
                keys.duration("retry", least, most),
                keys.duration("look-every", least, most),
                keys.flag("accept-loss"));
    }

    private static boolean isServer(String uri) {
        try {
            URI read = new URI(uri);
            return uri.matches("rediss?://.*")
                    && read.getRawAuthority() != null
                    && read.getRawPath().matches("(?:/\\d{0,4})?");
        } catch (URISyntaxException e) {
            return false;
        }
    }

    @Override
    public String toString() {
        return uri.replaceFirst("//.*@", "//");
    }
}
