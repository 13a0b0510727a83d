package dev.darm.gateway.mcp;

import io.modelcontextprotocol.common.McpTransportContext;
import io.modelcontextprotocol.json.McpJsonMapper;
import io.modelcontextprotocol.json.schema.JsonSchemaValidator;
import io.modelcontextprotocol.server.McpServer;
import io.modelcontextprotocol.server.McpStatelessServerFeatures.AsyncResourceTemplateSpecification;
import io.modelcontextprotocol.server.McpStatelessServerFeatures.AsyncToolSpecification;
import io.modelcontextprotocol.server.McpStatelessServerHandler;
import io.modelcontextprotocol.spec.McpError;
import io.modelcontextprotocol.spec.McpSchema;
import io.modelcontextprotocol.spec.McpSchema.CallToolResult;
import io.modelcontextprotocol.spec.McpSchema.JSONRPCNotification;
import io.modelcontextprotocol.spec.McpSchema.JSONRPCRequest;
import io.modelcontextprotocol.spec.McpSchema.JSONRPCResponse;
import io.modelcontextprotocol.spec.McpStatelessServerTransport;
import io.modelcontextprotocol.spec.ProtocolVersions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** The protocol from 2024-11-05 to 2025-11-25, which begins with {@code initialize}. */
final class FirstProtocol implements McpDoor.Generation, McpStatelessServerTransport {

    private final McpJsonMapper mapper;
    private final McpDoor.Reading reading;
    private @Nullable McpStatelessServerHandler handler;

    FirstProtocol(
            List<McpDoor.Described> tools,
            McpDoor.ToolCalls caller,
            McpDoor.Reading reading,
            McpJsonMapper mapper,
            JsonSchemaValidator validator,
            String version,
            boolean subscriptions) {
        this.mapper = mapper;
        this.reading = reading;
        McpServer.async(this)
                .serverInfo(McpDoor.NAME, version)
                .instructions(McpDoor.INSTRUCTIONS)
                .jsonMapper(mapper)
                .jsonSchemaValidator(validator)
                .validateToolInputs(true)
                .capabilities(McpSchema.ServerCapabilities.builder()
                        .tools(false)
                        .resources(subscriptions, false)
                        .build())
                .resourceTemplates(MemoryResources.TEMPLATES.stream()
                        .map(template -> specification(template, reading))
                        .toList())
                .tools(tools.stream().map(tool -> specification(tool, caller)).toList())
                .build();
    }

    private static AsyncResourceTemplateSpecification specification(
            MemoryResources.Template template, McpDoor.Reading reading) {
        McpSchema.ResourceTemplate definition = McpSchema.ResourceTemplate.builder(
                        template.uriTemplate(), template.name())
                .title(template.title())
                .description(template.description())
                .mimeType(MemoryResources.TYPE)
                .build();
        return new AsyncResourceTemplateSpecification(
                definition,
                (context, request) -> Mono.fromCompletionStage(() -> reading.read(request.uri(), context))
                        .map(found -> found.orElseThrow(() -> McpError.RESOURCE_NOT_FOUND.apply(request.uri())))
                        .map(text -> McpSchema.ReadResourceResult.builder(
                                        List.of(McpSchema.TextResourceContents.builder(request.uri(), text)
                                                .mimeType(MemoryResources.TYPE)
                                                .build()))
                                .build()));
    }

    private AsyncToolSpecification specification(McpDoor.Described tool, McpDoor.ToolCalls caller) {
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
        return new AsyncToolSpecification(
                definition,
                (context, request) -> Mono.fromCompletionStage(() -> caller.call(
                                tool.name(),
                                Optional.ofNullable(request.arguments()).orElseGet(java.util.Map::of),
                                context))
                        .map(this::result));
    }

    private CallToolResult result(ToolResult result) {
        CallToolResult.Builder built =
                CallToolResult.builder().textContent(List.of(result.text())).isError(result.failed());
        return result.failed()
                ? built.build()
                : built.structuredContent(mapper.convertValue(result.data(), java.util.Map.class))
                        .build();
    }

    @Override
    public CompletionStage<Optional<McpDoor.Answer>> answer(String message, McpTransportContext context)
            throws IOException {
        McpStatelessServerHandler handling = java.util.Objects.requireNonNull(handler);
        return switch (McpSchema.deserializeJsonRpcMessage(mapper, message)) {
            // the server of this generation knows a fixed list only
            case JSONRPCRequest request
            when request.method().equals(McpSchema.METHOD_RESOURCES_LIST) ->
                reading.list(context)
                        .thenApply(listed -> Optional.of(new McpDoor.Answer(200, write(resources(request, listed)))));
            case JSONRPCRequest request ->
                handling.handleRequest(context, request)
                        .map(response -> Optional.of(new McpDoor.Answer(200, write(response))))
                        .toFuture();
            case JSONRPCNotification notification ->
                handling.handleNotification(context, notification)
                        .thenReturn(Optional.<McpDoor.Answer>empty())
                        .toFuture();
            default -> CompletableFuture.completedFuture(Optional.empty());
        };
    }

    private static JSONRPCResponse resources(JSONRPCRequest request, List<MemoryResources.Listed> listed) {
        List<McpSchema.Resource> all = listed.stream()
                .map(one -> McpSchema.Resource.builder(one.uri(), one.name())
                        .mimeType(MemoryResources.TYPE)
                        .build())
                .toList();
        return JSONRPCResponse.result(
                request.id(), McpSchema.ListResourcesResult.builder(all).build());
    }

    private String write(JSONRPCResponse response) {
        try {
            return mapper.writeValueAsString(response);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void setMcpHandler(McpStatelessServerHandler mcpHandler) {
        this.handler = mcpHandler;
    }

    @Override
    public Mono<Void> closeGracefully() {
        return Mono.empty();
    }

    @Override
    public List<String> protocolVersions() {
        return List.of(
                ProtocolVersions.MCP_2024_11_05,
                ProtocolVersions.MCP_2025_03_26,
                ProtocolVersions.MCP_2025_06_18,
                ProtocolVersions.MCP_2025_11_25);
    }
}
