package dev.darm.agent.team;

import dev.darm.world.HttpCaller;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jsoup.Jsoup;

/** The tool that reads a page, where the node's file allows its address. It follows no redirection, which might lead anywhere. */
public record WebFetch(HttpCaller http, TeamSettings.Tools limits) implements TeamTool {

    @Override
    public String use() {
        return limits.allowed().isEmpty()
                ? "no address may be fetched"
                : "give an address below one of " + limits.allowed() + "; it gives the text of that page";
    }

    @Override
    public CompletionStage<List<Excerpt>> call(Client client, String argument) {
        Optional<URI> address = allowed(argument);
        if (address.isEmpty())
            return CompletableFuture.failedStage(new IllegalArgumentException(
                    "that address is not below one of darm.team.tools.fetch-below: " + limits.allowed()));
        return http.send(new HttpCaller.Request(
                        address.get(),
                        Optional.empty(),
                        Map.of("Accept", "text/*, application/json"),
                        limits.timeout(),
                        limits.bytes()))
                .thenApply(page -> {
                    if (page.status() != 200)
                        throw new IllegalStateException("the server answered with the status " + page.status());
                    boolean html =
                            page.headers().getOrDefault("content-type", "").contains("html");
                    return List.of(new Excerpt(
                            argument, html ? Jsoup.parse(page.body()).text() : page.body()));
                });
    }

    /** The path is compared as the server will read it, and one that could climb out of a folder is refused. */
    private Optional<URI> allowed(String written) {
        URI address;
        try {
            address = new URI(written);
        } catch (URISyntaxException none) {
            return Optional.empty();
        }
        String path = Objects.requireNonNullElse(address.getPath(), "") + "/";
        boolean plain = address.getUserInfo() == null
                && !path.contains("/..")
                && path.chars().noneMatch(c -> c == '\\' || c == '%');
        return Optional.of(address)
                .filter(any -> plain
                        && limits.allowed().stream()
                                .anyMatch(below -> below.getScheme().equals(address.getScheme())
                                        && below.getHost().equalsIgnoreCase(address.getHost())
                                        && below.getPort() == address.getPort()
                                        && path.startsWith(below.getPath().replaceFirst("/?$", "/"))));
    }
}
