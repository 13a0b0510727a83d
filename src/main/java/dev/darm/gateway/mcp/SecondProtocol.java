package dev.darm.gateway.mcp;

import io.modelcontextprotocol.common.McpTransportContext;
import io.modelcontextprotocol.json.McpJsonMapper;
import io.modelcontextprotocol.json.schema.JsonSchemaValidator;
import io.modelcontextprotocol.modern.JsonRpc;
import io.modelcontextprotocol.modern.McpSchema;
import io.modelcontextprotocol.modern.McpSchema.CallToolOutcome;
import io.modelcontextprotocol.modern.McpSchema.CallToolResult;
import io.modelcontextprotocol.modern.server.McpAsyncResponse;
import io.modelcontextprotocol.modern.server.McpHeaders;
import io.modelcontextprotocol.modern.server.McpRequestContext;
import io.modelcontextprotocol.modern.server.McpServer;
import io.modelcontextprotocol.modern.server.McpTransportResponse;
import io.modelcontextprotocol.modern.server.feature.McpAsyncResource;
import io.modelcontextprotocol.modern.server.feature.McpAsyncResourceRepository;
import io.modelcontextprotocol.modern.server.feature.McpAsyncTool;
import io.modelcontextprotocol.modern.server.feature.McpAsyncToolRepository;
import io.modelcontextprotocol.modern.server.feature.ResourceTemplatesPage;
import io.modelcontextprotocol.modern.server.feature.ResourcesFeature;
import io.modelcontextprotocol.modern.server.feature.ResourcesPage;
import io.modelcontextprotocol.modern.server.feature.ToolsFeature;
import io.modelcontextprotocol.modern.server.feature.ToolsPage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import reactor.core.publisher.Mono;

/** The protocol of 2026-07-28, in which each request says its version. */
final class SecondProtocol implements McpDoor.Generation {

    /** For how long a client may keep the list of tools, in milliseconds: it changes with the program only. */
    private static final long LIST_HOLDS = 3_600_000;

    /** The same for the list of documents, which changes with each that is fed. */
    private static final long DOCUMENTS_HOLD = 10_000;

    /** The status of HTTP by the code of an error; 200 for the rest. */
    private static final Map<Integer, Integer> STATUS =
            Map.of(-32601, 404, -32602, 400, -32020, 400, -32021, 400, -32022, 400);

    private final McpJsonMapper mapper;
    private final McpServer server;

    SecondProtocol(
            List<McpDoor.Described> described,
            McpDoor.ToolCalls caller,
            McpDoor.Reading reading,
            McpJsonMapper mapper,
            JsonSchemaValidator validator,
            String version) {
        this.mapper = mapper;
        Map<String, McpAsyncTool> tools = new LinkedHashMap<>();
        for (McpDoor.Described tool : described) tools.put(tool.name(), tool(tool, caller));
        McpAsyncToolRepository repository = new McpAsyncToolRepository() {
            @Override
            public Mono<ToolsPage> list(McpRequestContext context, String cursor) {
                return Mono.just(ToolsPage.of(
                        tools.values().stream().map(McpAsyncTool::definition).toList()));
            }

            @Override
            public Mono<McpAsyncTool> find(McpRequestContext context, String name) {
                return Mono.justOrEmpty(tools.get(name));
            }
        };
        this.server = McpServer.builder()
                .serverInfo(
                        McpSchema.Implementation.builder(McpDoor.NAME, version).build())
                .instructions(McpDoor.INSTRUCTIONS)
                .jsonMapper(mapper)
                .feature(ResourcesFeature.ofAsync(
                        resources(reading), mapper, DOCUMENTS_HOLD, McpSchema.CacheScope.PRIVATE))
                .feature(ToolsFeature.ofAsync(repository, mapper, validator, LIST_HOLDS, McpSchema.CacheScope.PUBLIC))
                .build();
    }

    private static McpAsyncResourceRepository resources(McpDoor.Reading reading) {
        List<McpSchema.ResourceTemplate> templates = MemoryResources.TEMPLATES.stream()
                .map(template -> McpSchema.ResourceTemplate.builder(template.uriTemplate(), template.name())
                        .title(template.title())
                        .description(template.description())
                        .mimeType(MemoryResources.TYPE)
                        .build())
                .toList();
        return new McpAsyncResourceRepository() {
            @Override
            public Mono<ResourcesPage> list(McpRequestContext context, String cursor) {
                return Mono.fromCompletionStage(() -> reading.list(context.transportContext()))
                        .map(listed -> ResourcesPage.of(listed.stream()
                                .map(one -> McpSchema.Resource.builder(one.uri(), one.name())
                                        .mimeType(MemoryResources.TYPE)
                                        .build())
                                .toList()));
            }

            @Override
            public Mono<ResourceTemplatesPage> listTemplates(McpRequestContext context, String cursor) {
                return Mono.just(ResourceTemplatesPage.of(templates));
            }

            @Override
            public Mono<McpAsyncResource> find(McpRequestContext context, String uri) {
                return Mono.fromCompletionStage(() -> reading.read(uri, context.transportContext()))
                        .flatMap(Mono::justOrEmpty)
                        .map(text -> McpAsyncResource.of((of, request) -> Mono.just(
                                McpAsyncResponse.<McpSchema.ReadResourceOutcome>result(read(request.uri(), text)))));
            }
        };
    }

    private static McpSchema.ReadResourceResult read(String uri, String text) {
        return McpSchema.ReadResourceResult.builder(
                        List.of(new McpSchema.TextResourceContents(uri, MemoryResources.TYPE, text, null)))
                .ttlMs(0)
                .cacheScope(McpSchema.CacheScope.PRIVATE)
                .build();
    }

    private McpAsyncTool tool(McpDoor.Described tool, McpDoor.ToolCalls caller) {
        McpSchema.Tool definition = McpSchema.Tool.builder(tool.name(), tool.inputSchema())
                .title(tool.title())
                .description(tool.description())
                .outputSchema(McpDoor.Described.OUTPUT)
                .annotations(McpSchema.ToolAnnotations.builder()
                        .title(tool.title())
                        .readOnlyHint(tool.readOnly())
                        .destructiveHint(tool.destructive())
                        .openWorldHint(false)
                        .build())
                .build();
        return McpAsyncTool.of(
                definition,
                (context, request) -> Mono.fromCompletionStage(() -> caller.call(
                                tool.name(),
                                Optional.ofNullable(request.arguments()).orElseGet(Map::of),
                                context.transportContext()))
                        .map(result -> McpAsyncResponse.<CallToolOutcome>result(result(result))));
    }

    private CallToolResult result(ToolResult result) {
        CallToolResult.Builder built = CallToolResult.builder()
                .addContent(McpSchema.TextContent.builder(result.text()).build())
                .isError(result.failed());
        return result.failed()
                ? built.build()
                : built.structuredContent(mapper.convertValue(result.data(), Map.class))
                        .build();
    }

    @Override
    public CompletionStage<Optional<McpDoor.Answer>> answer(String message, McpTransportContext context)
            throws IOException {
        McpTransportContext plain = context.putAll(Map.of(McpHeaders.TRANSPORT_CONTEXT_KEY, McpHeaders.NOT_MIRRORED));
        JsonRpc.JSONRPCMessage read = JsonRpc.deserializeMessage(mapper, message);
        return read instanceof JsonRpc.JSONRPCRequest request
                ? server.handle(plain, request)
                        .map(response -> Optional.of(answer(response)))
                        .toFuture()
                : CompletableFuture.completedFuture(Optional.empty());
    }

    private McpDoor.Answer answer(McpTransportResponse response) {
        return switch (response) {
            case McpTransportResponse.Result result -> new McpDoor.Answer(200, write(result.response()));
            case McpTransportResponse.Error error ->
                new McpDoor.Answer(STATUS.getOrDefault(error.response().error().code(), 200), write(error.response()));
            default -> throw new IllegalStateException("no tool of this server streams");
        };
    }

    private String write(JsonRpc.JSONRPCResponse response) {
        try {
            return mapper.writeValueAsString(response);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
